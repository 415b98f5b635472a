package tern.checker.conform;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Envelope;
import tern.harness.World;

/// Compares an actor system with a spec of its default variables, and with a spec of other ones.
final class ActorSpecTest {
  private static final String DEFAULT =
      """
      VARIABLES counter, voter, network
      Ballot(v) == [from |-> v, to |-> "counter", message |-> [by |-> v]]
      Vote(v) ==
        ~voter[v] /\\ voter' = [voter EXCEPT ![v] = TRUE]
        /\\ network' = network \\cup {Ballot(v)} /\\ UNCHANGED counter
      Count(m) == counter' = TRUE /\\ UNCHANGED <<voter, network>>
      Init == counter = FALSE /\\ voter = [v \\in Voters |-> FALSE] /\\ network = {}
      Next == (\\E v \\in Voters : Vote(v)) \\/ \\E m \\in network : Count(m)
      """;
  private static final String NATURAL =
      """
      VARIABLES heard, msgs
      Init == heard = <<FALSE>> /\\ msgs = {}
      Next ==
        \\/ \\E v \\in Voters : msgs' = msgs \\cup {<<v>>} /\\ UNCHANGED heard
        \\/ msgs # {} /\\ heard' = <<TRUE>> /\\ UNCHANGED msgs
      """;

  @TempDir private Path directory;

  record Ballot(Address by) {}

  record Variables(List<Boolean> heard, Set<Ballot> msgs) {}

  /// Votes once. Its state is whether it has.
  record Voter() implements Actor<Boolean, Ballot> {
    @Override
    public Boolean start(Context<Ballot> me) {
      return false;
    }

    @Override
    public Boolean receive(Boolean voted, Address from, Ballot ballot, Context<Ballot> me) {
      return me.ignore();
    }

    @Override
    public void steps(Boolean voted, Steps<Boolean, Ballot> steps) {
      if (!voted) {
        steps.add(
            "Vote",
            me -> {
              me.send(me.address("counter"), new Ballot(me.self()));
              return true;
            });
      }
    }
  }

  /// Notes that it has received a ballot, unless that is from the voter with the number `deafTo`.
  record Counter(int deafTo) implements Actor<Boolean, Ballot> {
    @Override
    public Boolean start(Context<Ballot> me) {
      return false;
    }

    @Override
    public Boolean receive(Boolean heard, Address from, Ballot ballot, Context<Ballot> me) {
      return heard || from.index() != deafTo;
    }
  }

  /// Two voters, who are symmetric, and a counter.
  record Poll(int deafTo) implements ActorSystem<Ballot> {
    @Override
    public void define(Actors<Ballot> system) {
      system.add("counter", new Counter(deafTo));
      system.addSymmetric("voter", 2, new Voter());
      system.persistent();
    }
  }

  private Path spec(String definitions) throws IOException {
    Files.writeString(
        directory.resolve("Poll.cfg"), "INIT Init NEXT Next CONSTANT Voters = {voter1, voter2}");
    return Files.writeString(
        directory.resolve("Poll.tla"),
        "---- MODULE Poll ----\nCONSTANT Voters\n" + definitions + "====\n");
  }

  private static Variables variables(World<Ballot> world) {
    return new Variables(
        world.states(Boolean.class).subList(0, 1),
        world.messages().stream().map(Envelope::message).collect(toSet()));
  }

  @Test
  @Tag("exhaustive")
  void theDefaultVariablesAreTheActorsAndTheNetwork() throws IOException {
    var certificate = SameGraph.of(new Poll(0), spec(DEFAULT)).require();
    assertEquals(7, certificate.states());
    assertEquals(Map.of("ReceiveBallot", 3L, "Vote", 6L), certificate.kernelActions());
  }

  @Test
  @Tag("exhaustive")
  void aMappingCanReplaceTheDefaultVariables() throws IOException {
    var module = spec(NATURAL);
    assertEquals(
        7,
        SameGraph.of(new Poll(0), module).variables(ActorSpecTest::variables).require().states());
    var deaf = SameGraph.of(new Poll(2), module).variables(ActorSpecTest::variables);
    var message = Failures.text(assertThrows(AssertionError.class, deaf::require));
    var story =
        """
           1  voter2: Vote
        Then only the spec can make this change, by Next:
              • heard[1]: FALSE → TRUE
        """;
    assertTrue(message.contains(story), message);
    assertTrue(message.matches("(?s).*\nTo step through .*: tern page .*Poll-.*"), message);
  }

  @Test
  void aMappingThatMergesStatesIsRefused() throws IOException {
    var comparison =
        SameGraph.of(new Poll(0), spec(NATURAL))
            .variables(world -> new Variables(List.of(false), variables(world).msgs()));
    assertEquals(
        "two states differ (counter: FALSE vs TRUE), but both are translated to [heard |-> <<FALSE>>, msgs |-> {<<\"voter1\">>}]: each state needs a value of its own",
        assertThrows(IllegalArgumentException.class, comparison::require).getMessage());
  }
}
