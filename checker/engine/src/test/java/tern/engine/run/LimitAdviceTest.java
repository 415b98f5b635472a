package tern.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.engine.actors.ActorState;
import tern.engine.explore.Limits;
import tern.engine.run.LimitAdvice.Caller;
import tern.engine.system.Question;
import tern.harness.Actor;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Machine;
import tern.harness.Polling;
import tern.harness.Scripted;
import tern.harness.StateMachine;
import tern.harness.UnboundedException;
import tern.harness.World;

/// The advice at a limit, and that it works when it is followed.
@Isolated("shortens the patience")
class LimitAdviceTest {
  private static final String DROP = "dropStaleMessages()";
  private static final String SYMMETRY = "symmetry()";

  /// The states of a receiver in which its handler was called.
  private static final Set<Integer> SEEN = ConcurrentHashMap.newKeySet();

  record Point(int x, int y) {}

  /// A walk through a grid, whose levels are the diagonals.
  record Grid(int width, int height) implements StateMachine<Point, String> {
    @Override
    public Point initial() {
      return new Point(0, 0);
    }

    @Override
    public List<Step<Point, String>> steps(Point at) {
      var steps = new ArrayList<Step<Point, String>>();
      if (at.x + 1 < width) {
        steps.add(new Step<>("Right", new Point(at.x + 1, at.y)));
      }
      if (at.y + 1 < height) {
        steps.add(new Step<>("Up", new Point(at.x, at.y + 1)));
      }
      return steps;
    }
  }

  private static <S, E> LimitAdvice advice(Check<S, E> check, int states) {
    var result = check.maxStates(states).run((found, waiting, transitions, depth) -> {});
    return result.advice(Caller.TEST, List.of()).orElseThrow();
  }

  /// Returns the sentences of the reductions that name a method.
  private static List<String> naming(String method, LimitAdvice advice) {
    return advice.reductions().stream().filter(it -> it.contains(method)).toList();
  }

  private static String message(Check<?, ?> check) {
    return String.valueOf(assertThrows(UnboundedException.class, check::run).getMessage());
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(String::valueOf).toList();
  }

  /// Returns a system in which `r` gets nine messages, beside a clock.
  private static ActorSystem<String> flooding(
      Actor<Integer, String> receiver, Consumer<Actors<String>> more) {
    return actors -> {
      actors.add("s", Scripted.sender(numbers(9)));
      actors.add("r", receiver);
      actors.add("clock", Scripted.counter(200, (n, message, me) -> n));
      more.accept(actors.always("True", it -> true));
    };
  }

  private static Scripted<Integer> deaf() {
    return new Scripted<>(0, (n, message, me) -> me.ignore());
  }

  @Test
  void theValuesThatHaveGrownAreNamedWhetherOrNotTheyEnd() {
    var endless = advice(Check.of(new Grid(4, Integer.MAX_VALUE)), 99);
    assertEquals(List.of("y"), endless.grown());
    assertEquals(endless, advice(Check.of(new Grid(4, 30)), 99));
    assertEquals(List.of("y", "x"), advice(Check.of(new Grid(9, 99)), 99).grown());
  }

  @Test
  void atMostThreeValuesAreNamed() {
    record Counters(long a, long b, long c, long d) {}
    var machine =
        new Machine<>(
            new Counters(0, 0, 0, 0),
            it -> Machine.go(new Counters(it.a + 1, it.b + 4, it.c + 2, it.d + 3)));
    assertEquals(List.of("b", "d", "c"), advice(Check.of(machine), 99).grown());
  }

  @Test
  void theNumberOfMessagesIsAValue() {
    var sender =
        new Scripted<>(
            0,
            (n, message, me) -> me.later(),
            (n, steps) ->
                steps.add(
                    "Send",
                    me -> {
                      me.send(me.self(), "Ping()");
                      return n;
                    }));
    ActorSystem<String> system = actors -> actors.add("s", sender);
    assertEquals(List.of("the number of Ping messages"), advice(Check.of(system), 99).grown());
  }

  @Test
  void aHigherLimitIsAlwaysNamedButNeverEstimated() {
    for (int states : List.of(200, 465, 800)) { // the levels grow, are at their widest, and shrink
      var last = advice(Check.of(new Grid(30, 30)), states).remedies();
      assertTrue(last.getLast().contains("raise the limit"), last::toString);
      assertFalse(last.toString().matches(".*\\d.*"), last::toString);
    }
  }

  @Test
  void withoutGrowthOnlyTheLastSentenceIsLeft() {
    var machine = new Machine<>(1_000, n -> Machine.go(n - 1));
    assertEquals(1, advice(Check.of(machine), 99).remedies().size());
  }

  @Test
  void theFiguresShowTheLevelsAndTheFields() {
    var advice = advice(Check.of(new Grid(40, 40)), 60);
    assertEquals(10, advice.depth());
    assertEquals(List.of(6, 7, 8, 9, 10), advice.levels());
    var parts = advice(Check.of(new Grid(3, 40)), 60).mostVaried();
    assertEquals(List.of(Map.entry("y", 21), Map.entry("x", 3)), parts);
  }

  @Test
  void theSampleHasAFixedSizeThatIsSmallerForHugeStates() {
    assertEquals(1_000, advice(Check.of(new Grid(99, 99)), 2_000).sampled());
    record Huge(int count, List<Integer> load) {}
    var load = List.copyOf(Collections.nCopies(20_000, 0));
    var machine = new Machine<>(new Huge(0, load), it -> Machine.go(new Huge(it.count + 1, load)));
    var advice = advice(Check.of(machine), 30);
    assertEquals(10, advice.sampled());
    assertEquals(List.of("count"), advice.grown());
  }

  @Test
  void plainMessagesAreCountedTogether() {
    var parts = advice(Check.of(flooding(deaf(), it -> {})), 99).mostVaried();
    assertEquals("plain messages", parts.getFirst().getKey());
  }

  @Test
  void ignoredMessagesAreToBeDroppedOnEachNetwork() {
    List<Consumer<Actors<String>>> networks =
        List.of(Actors::unordered, Actors::ordered, it -> it.persistent().loses(2));
    for (var network : networks) {
      var system = flooding(deaf(), network);
      assertEquals(1, naming(DROP, advice(Check.of(system), 500)).size());
      assertTrue(Check.of(system).dropStaleMessages().maxStates(500).run().holds());
    }
  }

  @Test
  void aMessageThatWaitsIsNotIgnored() {
    var busy = new Scripted<Integer>(0, (n, message, me) -> me.later());
    var inTurn =
        new Scripted<Integer>(0, (n, message, me) -> message.equals("" + n) ? n + 1 : me.ignore());
    for (var system :
        List.of(
            flooding(busy, it -> {}),
            flooding(busy, it -> it.loses(1)),
            flooding(busy, Actors::persistent),
            flooding(inTurn, Actors::ordered))) {
      var advice = advice(Check.of(system), 99);
      assertEquals(0, advice.ignoredMessages());
      assertEquals(List.of(), advice.reductions());
    }
  }

  @Test
  void droppingIsNotAdvisedIfItWouldBeRefused() {
    var system = flooding(deaf(), it -> {});
    Question<World<String>, ActorState> question =
        Question.ofState("Any", Question.Kind.INVARIANT, it -> true);
    for (var check :
        List.of(
            Check.of(system).always("Few", it -> it.inFlight() < 10),
            Check.of(system)
                .always(
                    "Late", it -> it.states(Integer.class).getLast() != 1 || it.inFlight() < 10),
            Check.of(system).bound(it -> it.inFlight() < 10),
            Check.of(flooding(deaf(), actors -> actors.bound(it -> it.inFlight() < 10))),
            Check.of(system).everyStep("Moves", (before, after) -> !before.equals(after)),
            Check.of(system, List.of(question)))) {
      var advice = advice(check, 99);
      assertTrue(advice.ignoredMessages() > 1);
      assertEquals(List.of(), advice.reductions());
      assertThrows(InvalidProtocolException.class, check.dropStaleMessages()::run);
    }
  }

  @Test
  void aPropertyOfStepsThatForbidsStutteringRulesOutDropping() {
    var check =
        Check.of(flooding(deaf(), it -> it.persistent()))
            .everyStep(
                "Changes",
                (before, after) -> !before.states(Object.class).equals(after.states(Object.class)));
    var advice = advice(check, 99);
    assertTrue(advice.ignoredMessages() > 1);
    assertEquals(List.of(), advice.reductions());
    assertThrows(InvalidProtocolException.class, check.dropStaleMessages()::run);
  }

  private static Check<World<Polling.Message>, ActorEvent> lossyPolling() {
    return Check.of(
        new Polling((system, monitor) ->
            system
                .loses(2)
                .inevitably("Finishes", it -> it.state(monitor).number() > Polling.POLLS)));
  }

  @Test
  void eachReductionNamesThePropertiesThatItSkips() {
    var advice = advice(lossyPolling().always("Safe", it -> true).noDeadlock(it -> true), 9_000);
    var drop = naming(DROP, advice).getFirst();
    assertTrue(drop.contains("Finishes and NoDeadlock") && !drop.contains("Safe"), drop);
    var symmetry = naming(SYMMETRY, advice).getFirst();
    assertTrue(symmetry.contains("Finishes") && !symmetry.contains("NoDeadlock"), symmetry);
  }

  @Test
  void noReductionIsAdvisedThatWouldSkipEveryProperty() {
    var advice = advice(lossyPolling(), 9_000);
    assertTrue(advice.ignoredMessages() > 1);
    assertEquals(List.of(), advice.reductions());
  }

  @Test
  void symmetryIsCertainOnlyIfItIsDeclared() {
    var counter = Scripted.counter(3, (n, message, me) -> n);
    ActorSystem<String> declared = actors -> actors.addSymmetric("c", 5, counter);
    assertFalse(naming(SYMMETRY, advice(Check.of(declared), 99)).getFirst().startsWith("If "));
    assertTrue(Check.of(declared).symmetry().maxStates(99).run().graph().complete());

    ActorSystem<String> undeclared = actors -> actors.add("c", 5, counter);
    assertTrue(
        naming("addSymmetric", advice(Check.of(undeclared), 99)).getFirst().startsWith("If "));
  }

  @Test
  void actorsThatStartInDifferentStatesGetNoAdviceOnSymmetry() {
    class Numbered implements Actor<Integer, String> {
      @Override
      public Integer start(Context<String> me) {
        return me.self().node();
      }

      @Override
      public Integer receive(Integer count, Address from, String message, Context<String> me) {
        return me.ignore();
      }

      @Override
      public void steps(Integer count, Steps<Integer, String> steps) {
        steps.add("Count", me -> (count + 1) % 5);
      }
    }
    ActorSystem<String> system = actors -> actors.add("c", 5, new Numbered());
    assertEquals(List.of(), advice(Check.of(system), 99).reductions());
  }

  @Test
  void theAdviceAppearsAtTheLimitOfTheHeap() {
    var tiny = new Limits(Limits.MAX_STATES, Duration.ofMinutes(1), /* heap= */ 1);
    var message = message(Check.of(new Grid(4, Integer.MAX_VALUE)).within(tiny));
    assertTrue(
        message.contains("the heap's limit") && message.contains("raise the limit"), message);
  }

  @Test
  void noHandlerIsCalledBeyondTheLimit() {
    var receiver =
        Scripted.counter(
            Integer.MAX_VALUE,
            (n, message, me) -> {
              SEEN.add(n);
              return n;
            });
    ActorSystem<String> system =
        actors -> {
          actors.add("s", Scripted.sender(numbers(2)));
          actors.add("r", receiver);
        };
    var check = Check.of(system).threads(1).maxStates(99);
    SEEN.clear(); // of the trial run
    var result = check.run((found, waiting, transitions, depth) -> {});
    int searched = Collections.max(SEEN);
    SEEN.clear();
    assertTrue(result.advice(Caller.TEST, List.of()).isPresent());
    assertTrue(Collections.max(SEEN) <= searched);
  }

  private static boolean isAdviser() {
    return Thread.currentThread().getName().equals("tern-optional");
  }

  /// Returns the advice for actors whose handler runs `fault` when the adviser calls it.
  private static LimitAdvice adviceWithFaultyHandler(Runnable fault) {
    var receiver =
        new Scripted<Integer>(
            0,
            (n, message, me) -> {
              if (isAdviser()) {
                fault.run();
              }
              return n;
            });
    return advice(Check.of(flooding(receiver, it -> {})), 99);
  }

  /// Returns the advice for a counter whose hash code runs `fault` when the adviser asks for it.
  private static LimitAdvice adviceWithFaultyValue(Runnable fault) {
    class Count {
      final int value;

      Count(int value) {
        this.value = value;
      }

      @Override
      public boolean equals(Object other) {
        return other instanceof Count it && it.value == value;
      }

      @Override
      public int hashCode() {
        if (isAdviser()) {
          fault.run();
        }
        return value;
      }
    }
    record State(Count count) {}
    var machine =
        new Machine<>(
            new State(new Count(0)), it -> Machine.go(new State(new Count(it.count.value + 1))));
    return advice(Check.of(machine), 99);
  }

  private static void requireOnlyLevelsAndLastSentence(LimitAdvice advice) {
    var levels = Collections.nCopies(5, 1);
    assertEquals(new LimitAdvice(99, levels, 0, List.of(), 0, List.of(), List.of()), advice);
    assertEquals(2, advice.figures().size());
    assertEquals(1, advice.remedies().size());
  }

  @Test
  void aMeasurementThatThrowsLosesOnlyItsOwnLines() {
    assertEquals(List.of("count.value"), adviceWithFaultyValue(() -> {}).grown());
    Runnable fault =
        () -> {
          throw new OutOfMemoryError();
        };
    requireOnlyLevelsAndLastSentence(adviceWithFaultyValue(fault));

    var whole = adviceWithFaultyHandler(() -> {});
    var partial = adviceWithFaultyHandler(fault);
    assertEquals(1, whole.reductions().size());
    assertEquals(List.of(), partial.reductions());
    assertEquals(whole.figures().subList(0, 3), partial.figures());
    assertEquals(whole.grown(), partial.grown());
  }

  @Test
  void aMeasurementThatHangsLosesOnlyItsOwnLines() {
    var gate = new Semaphore(0);
    Runnable hang =
        () -> {
          gate.acquireUninterruptibly();
          gate.release();
        };
    System.setProperty("tern.patience", "100");
    try {
      requireOnlyLevelsAndLastSentence(adviceWithFaultyValue(hang));
      var partial = adviceWithFaultyHandler(hang);
      assertEquals(0, partial.ignoredMessages());
      assertEquals(List.of(), partial.reductions());
      assertFalse(partial.levels().isEmpty());
    } finally {
      System.clearProperty("tern.patience");
      gate.release();
    }
  }
}
