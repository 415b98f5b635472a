package tern.harness;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Tag;
import tern.checker.engine.Step;

/// Compares the liveness violations of random walks with those of an exhaustive search, on random
/// state machines.
@Tag("seeded")
final class WalkLivenessProperties {
  private static final int STATES = 6;

  /// Returns a machine whose steps lead to higher states, or with `loops` to any.
  private static Machine<Integer> machine(Random random, boolean loops) {
    var steps = new ArrayList<List<Step<Integer, Object>>>();
    for (int state = 0; state < STATES; state++) {
      int lowest = loops ? 0 : state;
      var targets = random.ints(random.nextInt(state == 0 ? 1 : 0, 3), lowest, STATES).distinct();
      steps.add(targets.mapToObj(it -> new Step<Integer, Object>("To" + it, it)).toList());
    }
    return new Machine<>(0, steps::get);
  }

  private static Predicate<Integer> subset(Random random) {
    int bits = random.nextInt(1 << STATES);
    return state -> (bits >> state & 1) == 1;
  }

  /// Without loops, every behaviour ends, so walks find every violation. Otherwise they find some.
  ///
  /// @param withStepProperty makes the fuzzer treat the machine like a system of actors
  @net.jqwik.api.Property(tries = 150)
  void walksRefuteOnlyViolatedProperties(
      @ForAll long seed,
      @ForAll boolean loops,
      @ForAll boolean bounded,
      @ForAll boolean withStepProperty) {
    var random = new Random(seed);
    var steps = machine(random, loops);
    var properties =
        new ArrayList<>(
            List.of(
                Property.eventually("Again", subset(random)),
                Property.inevitably("Once", subset(random)),
                Property.eventuallyAlways("Stays", subset(random)),
                Property.leadsTo("Then", subset(random), subset(random))));
    if (withStepProperty) {
      properties.add(Property.everyStep("Any", (before, after) -> true));
    }
    var protocol =
        new Declaring(
            steps, properties, bounded ? List.of(state -> state != STATES - 1) : List.of());

    var violated =
        Check.of(protocol).threads(1).run().violations().stream()
            .map(Violation::property)
            .collect(Collectors.toSet());
    var refuted = Fuzz.of(protocol).seed(seed).steps(20).events(1_000).run().violations().keySet();

    assertTrue(
        loops ? violated.containsAll(refuted) : violated.equals(refuted),
        violated + " against " + refuted);
  }

  private record Declaring(
      Machine<Integer> machine, List<Property<Integer>> properties, List<Predicate<Integer>> bounds)
      implements StateMachine<Integer, Object>, Assumes<Integer> {
    @Override
    public Integer initial() {
      return machine.initial();
    }

    @Override
    public List<Step<Integer, Object>> steps(Integer state) {
      return machine.steps(state);
    }
  }
}
