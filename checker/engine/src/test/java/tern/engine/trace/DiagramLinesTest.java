package tern.engine.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.NodeSystem;
import tern.engine.report.Paper;
import tern.harness.Actor;
import tern.harness.Actor.Context;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Unreliable;
import tern.harness.Walk;

/// Tests the lines of a diagram about choices, lists, broadcasts and messages in flight.
class DiagramLinesTest {
  /// An actor whose handler of the kind `handler` returns ten times a digit that it chooses.
  private record Chooser(String handler) implements Actor<Integer, String>, ActorSystem<String> {
    private int run(String kind, Context<String> me) {
      return kind.equals(handler) ? 10 * me.choose(List.of(3, 7, 5)) : 0;
    }

    @Override
    public void define(Actors<String> system) {
      var a = system.add("a", this);
      system.ordered().restarts(1).always("Not70", world -> world.state(a) != 70);
    }

    @Override
    public Integer start(Context<String> me) {
      me.send(me.self(), "Ping");
      me.setTimer("tick");
      return run("start", me);
    }

    @Override
    public void steps(Integer state, Steps<Integer, String> steps) {
      steps.add("Other", me -> me.choose(List.of(0, 1)));
      steps.add("Own", me -> run("own", me));
    }

    @Override
    public Integer receive(Integer state, Address from, String message, Context<String> me) {
      return run("receive", me);
    }

    @Override
    public Integer timeout(Integer state, String timer, Context<String> me) {
      return run("timeout", me);
    }

    @Override
    public Integer restart(Integer state, Context<String> me) {
      return run("restart", me);
    }
  }

  /// An actor that takes one step, if it is the first of its system.
  private record Once(Function<Context<String>, Integer> step) implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      return 0;
    }

    @Override
    public void steps(Integer state, Steps<Integer, String> steps) {
      if (state == 0 && steps.self().node() == 0) {
        steps.add("Go", step);
      }
    }

    @Override
    public Integer receive(Integer state, Address from, String message, Context<String> me) {
      return me.later();
    }
  }

  /// Returns the counterexample in which the first of three actors reaches the state 1, or throws.
  private static String once(Function<Context<String>, Integer> step) {
    ActorSystem<String> system =
        actors -> {
          var all = actors.add("s", 3, new Once(step));
          actors.ordered().budget("tries", 1).always("NotOne", world -> world.count(all, 1) == 0);
        };
    return Check.of(system).run().violations().getFirst().text();
  }

  /// Returns the rest of each line of a diagram, from `word` on.
  private static List<String> lines(String word, Object diagram) {
    return diagram
        .toString()
        .lines()
        .filter(it -> it.contains(word))
        .map(it -> it.substring(it.indexOf(word)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "own", "receive", "timeout", "restart"})
  void everyKindOfHandlerShowsItsChoice(String handler) {
    var plain = new Chooser(handler);
    for (var system : List.<NodeSystem<?, ?, ?, ?>>of(plain, Unreliable.of(plain, 1, Fault.LOSS))) {
      assertEquals(List.of("chooses 7"), lines("chooses", Check.of(system).run()));
    }
  }

  @Test
  void aDelayedMessageShowsTheChoiceOfItsDelivery() {
    var walk = new Walk<>(Unreliable.of(new Chooser("receive"), 1, Fault.REORDER));
    walk.take(
        walk.steps().stream()
            .filter(it -> it.event() instanceof Unreliable.OfNetwork)
            .toList()
            .getFirst());
    assertEquals(
        List.of("in flight: Ping from a to a, held back"),
        lines("in flight:", walk.diagram(-1, Paper.PLAIN)));

    walk.take(walk.steps().getLast());
    assertEquals("chooses 5", walk.happenings().getLast().changes().getFirst());
  }

  @Test
  void severalChoicesAreShownInOrderUnderTheStepsName() {
    var diagram =
        once(me -> {
          var peer = me.choose(me.peers());
          var text = me.choose(Arrays.asList("x", null));
          return peer.node() == 2 && text == null ? 1 : 2;
        });
    assertEquals(List.of("chooses s3, then null"), lines("chooses", diagram));
    assertEquals(List.of("s1: Go~1"), lines("s1: Go", diagram));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStepThatThrowsShowsItsChoice(boolean spends) {
    var diagram =
        once(me -> {
          if (spends) {
            me.spend("tries");
          }
          return 12 / me.choose(List.of(2, 0, 3));
        });
    assertEquals(List.of("chooses 0"), lines("chooses", diagram));
  }

  @Test
  void aBroadcastHasOneLineButEachMessageInFlightHasItsOwn() {
    var diagram =
        once(me -> {
          me.broadcast(me.peers(), "A");
          me.send(me.address("s2"), "A");
          me.send(me.address("s3"), "B");
          me.send(me.address("s3"), "A");
          return 1;
        });
    assertEquals(
        List.of("sends A to s2, s3", "sends A to s2", "sends B to s3", "sends A to s3"),
        lines("sends", diagram));
    assertEquals(
        Stream.of(
                "A from s1 to s2",
                "A from s1 to s2",
                "A from s1 to s3",
                "B from s1 to s3",
                "A from s1 to s3")
            .map(it -> "in flight: " + it)
            .toList(),
        lines("in flight:", diagram));
  }

  @Test
  void aLongMessageInFlightKeepsItsSender() {
    var diagram =
        once(me -> {
          me.send(me.address("s2"), "x".repeat(400));
          return 1;
        });
    assertTrue(diagram.replaceAll("[\\s│]+", " ").contains("... from s1 to s2"), diagram);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''  | a    | log gains a at position 1
          aa  | aaa  | log gains a at position 3
          ab  | cab  | log gains c at position 1
          ab  | acdb | log gains c, d at positions 2 to 3
          abc | bc   | log loses a at position 1
          ab  | acd  | log[2]: b → c; log gains d at position 3
          abc | xby  | log[1]: a → x; log[3]: c → y
          """)
  void aListShowsOnlyTheElementsThatChange(String before, String after, String expected) {
    var lines = Differences.ofVariable("log", letters(before), letters(after));
    assertEquals(expected, String.join("; ", lines));
  }

  private static List<String> letters(String text) {
    return text.chars().mapToObj(Character::toString).toList();
  }
}
