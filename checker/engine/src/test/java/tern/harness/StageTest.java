package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.harness.StageResult.Outcome;

/// Staged searches, and timers with a budget.
class StageTest {
  /// Sends a request at the start and on each timeout, until it is answered.
  private record Client() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.send(me.address("server"), "Request");
      me.setTimer("retry");
      return false;
    }

    @Override
    public Boolean timeout(Boolean done, String timer, Context<String> me) {
      return start(me);
    }

    @Override
    public Boolean receive(Boolean done, Address from, String reply, Context<String> me) {
      me.cancelTimer("retry");
      return true;
    }
  }

  /// Counts the requests, and throws at the fifth.
  private record Server() implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      return 0;
    }

    @Override
    public Integer receive(Integer runs, Address from, String request, Context<String> me) {
      if (runs == 4) {
        throw new IllegalStateException("too many");
      }
      me.send(from, "Reply");
      return runs + 1;
    }
  }

  private record Retries(int timeouts, int losses) implements ActorSystem<String> {
    @Override
    public void define(Actors<String> system) {
      var client = system.add("client", new Client());
      system.add("server", new Server());
      system.loses(losses).timeouts("retry", timeouts);
      system.eventually("Answered", world -> world.state(client));
    }
  }

  private static final Property<World<String>> AT_MOST_TWICE =
      Property.always("AtMostTwice", world -> runs(world) <= 2);

  private static int runs(World<String> world) {
    return world.states(Integer.class).getFirst();
  }

  private static Predicate<ActorEvent> at(String actor) {
    return event -> event.actor().toString().equals(actor);
  }

  private static Stage<World<String>, ActorEvent> sent(
      Stage<World<String>, ActorEvent> from, int copies) {
    return from.reach("the client retries", at("client"), world -> world.inFlight() == copies);
  }

  @Test
  void aViolationHasOneTraceAcrossAllStages() {
    var sent = sent(sent(Stage.of(new Retries(9, 0), AT_MOST_TWICE), 2), 3);
    var result = sent.search("the server runs", at("server"), world -> runs(world) == 3);
    assertEquals(Optional.of("AtMostTwice"), result.violated());
    assertEquals(5, Walk.along(new Retries(9, 0), result.end().path()).happenings().size());
    assertEquals(7, result.end().state().left("retry timeouts"));
    assertEquals(2, sent.path().length());
    var lines = assertThrows(AssertionError.class, result::requireReached).toString().lines();
    assertEquals(
        List.of(
            "Steps 1 to 2: the client retries",
            "Steps 3 to 5: the server runs",
            "✗ AtMostTwice does not hold after 5 steps",
            "To step through the trace in a browser"),
        lines
            .filter(it -> it.matches("(Steps|✗|To) .*"))
            .map(it -> it.replaceAll(": tern page .*", ""))
            .toList());
  }

  @Test
  void anExhaustedSearchNamesTheProtocolsBound() {
    record FewRuns() implements ActorSystem<String> {
      @Override
      public void define(Actors<String> system) {
        new Retries(3, 0).define(system);
        system.bound(world -> runs(world) < 2);
      }
    }
    var verdict = Stage.of(new FewRuns()).explore("all", event -> true).toString();
    assertTrue(
        verdict.endsWith("lead to no more within the protocol's bound; not checked: Answered"),
        verdict);
  }

  @Test
  void aLimitIsNotAnExhaustedSearch() {
    var start = Stage.of(new Retries(20, 0), AT_MOST_TWICE);
    var all = start.explore("retries", at("client"));
    assertEquals(Outcome.EXHAUSTED, all.outcome());
    assertEquals(
        "\"retries\": no violation in 21 states; the allowed events lead to no more; not checked: Answered",
        all.toString());
    var some = start.maxStates(5).explore("retries", at("client")).requireNoViolation();
    assertEquals(Outcome.LIMIT, some.outcome());
    assertEquals(
        "\"retries\": no violation in 5 states, but the search stopped at its limit; not checked: Answered",
        some.toString());
    assertThrows(AssertionError.class, some::requireReached);
  }

  private static String headline(StageResult<?, ?> result) {
    var error = assertThrows(AssertionError.class, result::requireNoViolation);
    return String.valueOf(error.getMessage()).lines().findFirst().orElseThrow();
  }

  @Test
  void aDefaultLimitIsNotDecidedWhateverOtherLimitIsSet() {
    var start =
        Stage.of(new Machine<>(0, n -> Machine.go(n + 1)), Property.always("Low", n -> n < 160_000))
            .maxTime(Duration.ofHours(1));
    var result = start.explore("all", _ -> true);
    assertEquals(Outcome.LIMIT, result.outcome());
    assertEquals(
        "Not decided: the search has reached the default limit on states; allow fewer events, or set maxStates",
        headline(result));
    assertTrue(result.toString().contains("Not decided: "), result::toString);
  }

  @Test
  void aLimitThatIsSetHoldsForLaterStages() {
    var later = sent(Stage.of(new Retries(20, 0), AT_MOST_TWICE).maxStates(5), 2);
    assertEquals(Outcome.LIMIT, later.explore("more", at("client")).requireNoViolation().outcome());
  }

  @Test
  void aSkippedInvariantIsNotCheckedInLaterStages() {
    var start = Stage.of(new Retries(2, 0), AT_MOST_TWICE);
    var result = sent(start.skip("AtMostTwice"), 3).explore("runs", at("server"));
    assertTrue(result.requireNoViolation().toString().startsWith("Skipped: AtMostTwice."));
    assertEquals(Outcome.VIOLATED, sent(start, 3).explore("runs", at("server")).outcome());
    assertThrows(InvalidProtocolException.class, () -> start.skip("AtMostOnce"));
  }

  @Test
  void aSearchThatCanCheckNoneOfThePropertiesIsNotDecided() {
    var start = Stage.of(new Retries(2, 0));
    assertTrue(headline(start.explore("all", _ -> true)).endsWith(".skip(\"no-property\")"));
    start.skip("no-property").explore("all", _ -> true).requireNoViolation();
  }

  @Test
  void aNetworkThatLeavesOutOrdersIsNotDecided() {
    ActorSystem<String> system =
        actors -> {
          actors.add("client", 2, new Client());
          actors.add("server", new Server());
          actors.ordered().timeouts("retry", 1);
        };
    var start = Stage.of(Unreliable.of(system, 2, Fault.REORDER));
    assertTrue(headline(start.explore("all", _ -> true)).endsWith(".skip(\"reordering\")"));
    start.skip("reordering").explore("all", _ -> true).requireNoViolation();
  }

  @Test
  void anExceptionIsAViolationThatEndsWithItsStep() {
    var result = sent(Stage.of(new Retries(9, 0)), 5).explore("the server runs", at("server"));
    assertEquals("too many", result.thrown().orElseThrow().getMessage());
    assertEquals(8, result.end().path().length());
    var message = assertThrows(AssertionError.class, result::requireNoViolation).toString();
    assertTrue(message.contains("the protocol throws in step 9"), message);
    assertTrue(message.contains("throws IllegalStateException"), message);
  }

  @Test
  void aTimerWithABudgetIsFairWhileTheBudgetLasts() {
    assertTrue(Check.of(new Retries(2, 2)).run().holds());
    assertFalse(Check.of(new Retries(1, 2)).run().holds());
  }
}
