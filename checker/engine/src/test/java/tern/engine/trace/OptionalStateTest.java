package tern.engine.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.actors.StableText;
import tern.engine.report.Paper;
import tern.engine.report.ValueFormat;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Walk;

/// Tests the reports on actors whose state has an `Optional`, or is missing.
class OptionalStateTest {
  private static final Committee OLD = committee("cy", "ann");
  private static final Committee NEW = committee("cy", "ed", "ann");

  record Committee(int term, Set<String> members) {}

  record Announce(Optional<Committee> committee) {}

  record Desk(Optional<Committee> wrapped, Committee plain) {}

  /// A clerk that is told twice of a larger committee.
  record Clerk() implements Actor<Desk, Announce>, ActorSystem<Announce> {
    @Override
    public void define(Actors<Announce> system) {
      var clerk = system.add("clerk", this);
      system.ordered().always("Small", world -> world.state(clerk).plain.equals(OLD));
    }

    @Override
    public Desk start(Context<Announce> me) {
      me.send(me.self(), new Announce(Optional.of(NEW)));
      me.send(me.self(), new Announce(Optional.empty()));
      return new Desk(Optional.of(OLD), OLD);
    }

    @Override
    public Desk receive(Desk desk, Address from, Announce message, Context<Announce> me) {
      return new Desk(message.committee, message.committee.orElse(desk.plain));
    }
  }

  @SuppressWarnings("NullAway") // the mistake under test
  record Stateless() implements Actor<Void, String>, ActorSystem<String> {
    @Override
    public void define(Actors<String> system) {
      system.add("relay", this);
    }

    @Override
    public @Nullable Void start(Context<String> me) {
      return null;
    }

    @Override
    public Void receive(Void state, Address from, String message, Context<String> me) {
      return null;
    }
  }

  /// Returns a committee whose members keep the given order.
  private static Committee committee(String... members) {
    return new Committee(1, new LinkedHashSet<>(List.of(members)));
  }

  @Test
  void aDiagramLooksInsideAnOptionalAndEndsWithTheActors() {
    var walk = new Walk<>(new Clerk());
    walk.take(walk.steps().getFirst());
    assertEquals(
        List.of("wrapped.members gains ed", "plain.members gains ed"),
        walk.happenings().getLast().changes());
    assertEquals(
        List.of(
            "Final state:",
            "• in flight: Announce(committee=Optional.empty) from clerk to clerk",
            "• clerk: Desk(wrapped=Optional[Committee(term=1, members={ann, cy, ed})],"),
        walk.diagram(-1, Paper.PLAIN)
            .lines()
            .dropWhile(it -> !it.contains("Final state"))
            .limit(3)
            .map(it -> it.replaceFirst("^[^F•]*", ""))
            .toList());
  }

  @Test
  void anOptionalThatAppearsOrVanishesHasTheNotationOfMessages() {
    var present = Optional.of(OLD);
    assertEquals(
        List.of("lock: Optional.empty → " + StableText.labelled(present)),
        Differences.ofVariable("lock", Optional.empty(), present));
    assertEquals(
        List.of("lock: Optional[Committee(term=1, members={ann, cy})] → Optional.empty"),
        Differences.ofVariable("lock", present, Optional.empty()));
    assertEquals("Optional[Committee(1, {ann, cy})]", ValueFormat.text(present));
  }

  @Test
  void theNameOfAStepKeepsItsOptional() {
    var step = "clerk receives Announce(Optional[Committee(1, {ann, cy, ed})]) from clerk";
    assertEquals(List.of("Small"), Fuzz.of(new Clerk()).replay(step).violated());
    assertEquals("Optional[[1]]", ValueFormat.stored(Optional.of(List.of(1))));
  }

  @Test
  void anActorThatReturnsNullIsToldWhatToUse() {
    var message =
        assertThrows(InvalidProtocolException.class, () -> Check.of(new Stateless()).run())
            .toString();
    assertTrue(message.contains("relay returns null as its state"), message);
    assertTrue(message.contains("a constant such as 0 if the actor has no state"), message);
  }
}
