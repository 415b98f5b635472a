package tern.engine.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Bounded;
import tern.checker.engine.Step;
import tern.engine.run.Questions;
import tern.engine.system.NumberedMachine;
import tern.engine.system.NumberedMachine.StateTest;
import tern.engine.system.NumberedMachine.StepTest;
import tern.engine.system.NumberedSteps;
import tern.engine.system.Trusted;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Tests the search of a [NumberedMachine] against that of the same machine without its numbers.
class NumberedMachineTest {
  private static final int BOUND = 3;

  private enum Form {
    PLAIN,
    NUMBERED,
    REDUCED,
    /// Numbered, and the steps of a state with the sum 2 are never found.
    ENDLESS
  }

  /// Counters that go up one at a time.
  private record Counters(int width, Form form)
      implements StateMachine<List<Integer>, String>,
          Bounded<List<Integer>>,
          Trusted,
          NumberedMachine<List<Integer>, String> {
    @Override
    public List<Integer> initial() {
      return state(new int[width]);
    }

    @Override
    public List<Step<List<Integer>, String>> steps(List<Integer> state) {
      var steps = new ArrayList<Step<List<Integer>, String>>();
      for (int i = 0; i < width; i++) {
        var next = new ArrayList<>(state);
        next.set(i, state.get(i) + 1);
        steps.add(new Step<>("Up(" + i + ")", List.copyOf(next)));
      }
      return steps;
    }

    @Override
    public List<Predicate<List<Integer>>> bounds() {
      return List.of(it -> it.stream().allMatch(count -> count <= BOUND));
    }

    @Override
    public List<Property<List<Integer>>> properties() {
      return List.of(
          Property.always("Few", new StateTest<>(0, it -> sum(it) < 2)),
          Property.always("Unknown", it -> sum(it) < 3),
          Property.everyStep("Slow", new StepTest<>(0, (_, to) -> sum(to) <= BOUND)));
    }

    private static int sum(List<Integer> state) {
      return state.stream().mapToInt(it -> it).sum();
    }

    @Override
    public boolean throwsViolations() {
      return true;
    }

    @Override
    public @Nullable NumberedMachine<?, ?> numberedMachine() {
      return form == Form.PLAIN ? null : this;
    }

    @Override
    public List<int[]> initialVectors() {
      return List.of(new int[width]);
    }

    @Override
    public List<Integer> state(int[] vector) {
      return IntStream.of(vector).boxed().toList();
    }

    @Override
    public String event(int number) {
      return "Up(" + (number - 1_000_000) + ")";
    }

    @Override
    public String actionOf(int event) {
      return "Up";
    }

    @Override
    public boolean isReduced() {
      return form == Form.REDUCED;
    }

    @Override
    public Worker worker() {
      return new CountersWorker(form, new NumberedSteps(width));
    }
  }

  private record CountersWorker(Form form, NumberedSteps steps) implements NumberedMachine.Worker {
    @Override
    public void expect(int[][] states, int count) {}

    @Override
    public boolean isWithinBounds(int[] state) {
      return IntStream.of(state).allMatch(it -> it <= BOUND);
    }

    @Override
    public NumberedSteps steps(int[] state) {
      while (form == Form.ENDLESS && IntStream.of(state).sum() == 2 && state[0] == 0) {
        LockSupport.park();
        if (Thread.currentThread().isInterrupted()) {
          throw new CancellationException();
        }
      }
      steps.clear();
      for (int twice = 0; twice < 2 * state.length; twice++) {
        int i = twice % state.length;
        System.arraycopy(state, 0, steps.nextState(), 0, state.length);
        steps.nextState()[i]++;
        steps.add(1_000_000 + i);
      }
      return steps;
    }

    @Override
    public boolean holds(int test, int[] state) {
      return IntStream.of(state).sum() < 2;
    }

    @Override
    public boolean holds(int test, int[] from, int[] to) {
      return IntStream.of(to).sum() <= BOUND;
    }

    @Override
    public void classify(int[] state, int[] key) {
      System.arraycopy(state, 0, key, 0, state.length);
      Arrays.sort(key, 0, state.length);
      key[state.length] = 0;
    }
  }

  private static StateGraph<List<Integer>, String> explore(
      Counters machine, int threads, Limits limits) {
    return new Explorer(threads)
        .catching()
        .explore(machine, Questions.of(machine.properties()), limits, ExploreProgress.NONE);
  }

  private static List<List<Integer>> states(StateGraph<List<Integer>, String> graph) {
    return IntStream.range(0, graph.size()).mapToObj(graph::state).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void theGraphIsThatOfThePlainMachine(int width) {
    var plain = explore(new Counters(width, Form.PLAIN), 1, Limits.NONE);
    var numbered = explore(new Counters(width, Form.NUMBERED), 2, Limits.NONE);
    assertEquals(states(plain), states(numbered));
    assertEquals(plain.extent(), numbered.extent());
    assertEquals(plain.actionCounts(), numbered.actionCounts());
    assertEquals(plain.verdicts(), numbered.verdicts());
    for (int question = 0; question < 3; question++) {
      assertEquals(plain.witness(question).orElseThrow(), numbered.witness(question).orElseThrow());
    }
  }

  @Test
  void manyStepsOfOneStateAreKeptOnceEach() {
    var steps = new CountersWorker(Form.NUMBERED, new NumberedSteps(40)).steps(new int[40]);
    assertEquals(40, steps.count());
    assertTrue(IntStream.range(0, 40).allMatch(it -> steps.state(it)[it] == 1));
  }

  @Test
  void aReductionExpandsTheFirstStateOfEachClass() {
    var graph = explore(new Counters(3, Form.REDUCED), 2, Limits.NONE);
    assertEquals(20, graph.size() - graph.outside()); // the multisets of three numbers up to 3
    assertEquals(List.of(1, 0, 0), graph.state(1)); // the class's key is 0, 0, 1
    var successors = new ArrayList<Integer>();
    graph.forEachStep(StateGraph.INITIAL, (_, next) -> successors.add(next));
    assertEquals(List.of(1, 1, 1), successors);
    assertEquals(states(explore(new Counters(3, Form.REDUCED), 1, Limits.NONE)), states(graph));
  }

  @Test
  void anEvaluationThatDoesNotEndIsInterruptedAtTheTimeLimit() {
    var graph =
        explore(new Counters(2, Form.ENDLESS), 1, new Limits(1_000, Duration.ofMillis(300)));
    assertEquals(Optional.of(Stop.TIME), graph.stopped());
    assertEquals(List.of(), graph.caught());
  }
}
