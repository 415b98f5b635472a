package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.harness.Actor;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;

/// Compares an actor system with a spec by the names of its actions, and by the default variables
/// of an ordered network, timers, crashes and budgets.
class ActorActionsTest {
  private static final String SPEC =
      """
      ---- MODULE Line ----
      EXTENDS Naturals, Sequences, TLC
      VARIABLES a, b, network, timers, crashed, spent
      Pair == <<"a", "b">>
      Init == /\\ a = 0 /\\ b = 0 /\\ network = <<>> /\\ crashed = {}
              /\\ timers = [a |-> {"go"}, b |-> {}] /\\ spent = [losses |-> 0, crashes |-> 0]
      Take(n) == /\\ crashed = {} /\\ Pair \\in DOMAIN network /\\ Head(network[Pair]) = n
                 /\\ network' = IF Len(network[Pair]) = 1 THEN <<>> ELSE Pair :> Tail(network[Pair])
                 /\\ UNCHANGED <<a, timers, crashed>>
      Send == /\\ timers.a # {} /\\ timers' = [timers EXCEPT !.a = {}] /\\ network' = Pair :> <<1, 2>>
              /\\ UNCHANGED <<a, b, crashed, spent>>
      Get(n) == Take(n) /\\ b' = n /\\ UNCHANGED spent
      Drop(n) == Take(n) /\\ spent.losses = 0 /\\ spent' = [spent EXCEPT !.losses = 1] /\\ UNCHANGED b
      Stop == /\\ crashed = {} /\\ crashed' = {"b"} /\\ spent' = [spent EXCEPT !.crashes = 1]
              /\\ UNCHANGED <<a, b, network, timers>>
      Next == Send \\/ Stop \\/ \\E n \\in 1..2 : Get(n) \\/ Drop(n)
      Spec == Init /\\ [][Next]_<<a, b, network, timers, crashed, spent>>
      ====
      """;

  private enum Plain {
    Send,
    Stop
  }

  private record Get(Object n) {}

  private record Drop(Object n) {}

  private record End() implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      if (me.self().equals(me.address("a"))) {
        me.setTimer("go");
      }
      return 0;
    }

    @Override
    public Integer timeout(Integer last, String timer, Context<Integer> me) {
      me.send(me.address("b"), 1);
      me.send(me.address("b"), 2);
      return last;
    }

    @Override
    public Integer receive(Integer last, Address from, Integer message, Context<Integer> me) {
      return message;
    }
  }

  private record Line() implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      system.add("a", new End());
      system.ordered().loses(1).crashes(1, system.add("b", new End()));
      system.actions(event ->
          switch (event) {
            case ActorEvent.Receive it -> new Get(it.message());
            case ActorEvent.Lose it -> new Drop(it.message());
            case ActorEvent.Timeout it -> Plain.Send;
            default -> Plain.Stop;
          });
    }
  }

  /// A line for which only a crash is a proper end.
  private record Endless() implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      new Line().define(system);
      system.noDeadlock(world -> world.left("crashes") == 0);
    }
  }

  @Test
  void aFaultDoesNotPreventADeadlockInAReplay(@TempDir Path directory) throws IOException {
    var comparison =
        SameGraph.of(new Endless(), Files.writeString(directory.resolve("Line.tla"), SPEC));
    var failure = assertThrows(AssertionError.class, () -> comparison.replay(100, 1));
    assertTrue(
        failure.toString().contains("NoDeadlock does not hold in the class"), failure::toString);
    assertEquals(14, comparison.skip("NoDeadlock").replay(100, 1).states());
  }

  @Test
  void theStepsHaveTheNamesOfTheSpec(@TempDir Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Line.tla"), SPEC);
    var certificate = SameGraph.require(new Line(), module);
    assertEquals(14, certificate.states());
    assertEquals(Set.of("Send", "Get", "Drop", "Stop"), certificate.specActions().keySet());
  }
}
