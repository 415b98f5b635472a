package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.testing.TestSeed;

/// Compares [Refines#require] with a search that keeps all states of the spec that fit a path.
///
/// A spec has nine states, `3 * x + y`, and integer constants have the bits of its steps, so that
/// all specs share one TLC.
@Tag("exhaustive")
final class RefinesOracleTest {
  private static final int STATES = 9;
  private static final Path MODULE = Path.of("src/test/resources/tern/checker/conform/Table.tla");

  /// A state of a kernel, which shows `x`, and `y` unless that is null.
  record State(int number, int x, @Nullable Integer y) {
    boolean fits(int state) {
      return state / 3 == x && (y == null || state % 3 == y);
    }
  }

  /// A kernel with the constants of its spec.
  ///
  /// @param low the steps from the states 0 to 2, as `mid` and `high` have those from the others
  record Kernel(
      int low,
      int mid,
      int high,
      int begins,
      List<State> initialStates,
      Map<State, List<State>> successors)
      implements StateMachine<State, String> {
    @Override
    public State initial() {
      return initialStates.getFirst();
    }

    @Override
    public List<Step<State, String>> steps(State state) {
      return successors.getOrDefault(state, List.of()).stream()
          .map(it -> new Step<>("To" + it.number, it))
          .toList();
    }
  }

  private static IntStream members(int set) {
    return IntStream.range(0, STATES).filter(it -> (set >> it & 1) == 1);
  }

  /// Returns the states that up to `steps` steps lead to.
  private static int reached(int[] spec, int from, int steps) {
    return steps == 0
        ? from
        : reached(spec, members(from).map(it -> spec[it]).reduce(from, (a, b) -> a | b), steps - 1);
  }

  private static int fitting(State state, int candidates) {
    return members(candidates).filter(state::fits).map(it -> 1 << it).sum();
  }

  /// The reference: whether each path of the kernel has a behaviour of the spec.
  private static boolean refines(Kernel kernel, int[] spec, int steps) {
    record Pair(State state, int fitting) {}
    var open = new ArrayDeque<Pair>();
    kernel.initialStates.forEach(
        it -> open.add(new Pair(it, fitting(it, reached(spec, kernel.begins, steps)))));
    var seen = new HashSet<>(open);
    for (var pair = open.poll(); pair != null; pair = open.poll()) {
      if (pair.fitting == 0) {
        return false;
      }
      int candidates = reached(spec, pair.fitting, steps);
      kernel.steps(pair.state).stream()
          .map(it -> new Pair(it.next(), fitting(it.next(), candidates)))
          .filter(seen::add)
          .forEach(open::add);
    }
    return true;
  }

  /// Returns a kernel whose steps are up to four of the spec's, or half of one. Some of its states
  /// forget `y`, and may then be merged.
  private static Kernel kernel(Random random, int[] spec, int begins) {
    int forgetting = random.nextInt(3) == 0 ? 0 : random.nextInt(1 << STATES);
    boolean merges = random.nextBoolean();
    IntFunction<State> state =
        it ->
            (forgetting >> it & 1) == 0
                ? new State(it, it / 3, it % 3)
                : new State(merges ? STATES + it / 3 : it, it / 3, null);
    int longest = 1 + random.nextInt(4);
    var successors = new HashMap<State, Set<State>>();
    BiConsumer<State, State> add =
        (from, to) -> successors.computeIfAbsent(from, _ -> new LinkedHashSet<>()).add(to);
    for (int from = 0; from < STATES; from++) {
      for (int to :
          members(reached(spec, 1 << from, longest)).filter(_ -> random.nextBoolean()).toArray()) {
        var source = state.apply(from);
        var middle =
            random.nextInt(4) == 0
                ? new State(100 + STATES * from + to, source.x, source.y)
                : source;
        add.accept(source, middle);
        add.accept(middle, state.apply(to));
      }
    }
    if (random.nextInt(4) == 0) {
      add.accept(state.apply(random.nextInt(STATES)), state.apply(random.nextInt(STATES)));
    }
    IntUnaryOperator bits =
        first -> spec[first] | spec[first + 1] << STATES | spec[first + 2] << (2 * STATES);
    var lists = new HashMap<State, List<State>>();
    successors.forEach((from, to) -> lists.put(from, List.copyOf(to)));
    var initial = members(begins).mapToObj(state).distinct().toList();
    return new Kernel(
        bits.applyAsInt(0),
        bits.applyAsInt(3),
        bits.applyAsInt(6),
        begins,
        initial,
        Map.copyOf(lists));
  }

  private static String verdict(Refines<?, ?> test) {
    try {
      var _ = test.require();
      return "passed";
    } catch (AssertionError e) {
      var headline = Failures.text(e).lines().findFirst().orElseThrow();
      assertTrue(
          headline.startsWith("Not decided") || headline.contains("is not explained"), headline);
      return headline.startsWith("Not decided") ? "not decided" : "unexplained";
    }
  }

  @Test
  void theVerdictNeverContradictsACompleteSearch() {
    var random = new Random(TestSeed.VALUE);
    var verdicts = new TreeSet<String>();
    for (int i = 0; i < 200; i++) {
      int[] spec =
          random
              .ints(STATES, 0, STATES)
              .map(it -> 1 << it | (random.nextBoolean() ? 1 << random.nextInt(STATES) : 0))
              .toArray();
      int firstStart = 1 << random.nextInt(STATES);
      var kernel = kernel(random, spec, firstStart | 1 << random.nextInt(STATES));
      int steps = 1 + random.nextInt(3);
      var test =
          Refines.of(kernel, MODULE)
              .variables(it -> Map.of("x", it.x, "y", it.y == null ? Refines.ANY : it.y))
              .steps(steps)
              .skip("Move");

      var verdict = verdict(test);

      boolean hides =
          Stream.concat(
                  kernel.initialStates.stream(),
                  kernel.successors.values().stream().flatMap(List::stream))
              .anyMatch(it -> it.y == null);
      if (!(hides && verdict.equals("not decided"))) {
        assertEquals(
            refines(kernel, spec, steps) ? "passed" : "unexplained",
            verdict,
            kernel + " with " + steps);
      }
      verdicts.add(verdict + (hides ? ", hiding" : ""));
    }
    assertTrue(
        verdicts.containsAll(
            List.of("passed", "passed, hiding", "unexplained", "unexplained, hiding")),
        verdicts::toString);
  }
}
