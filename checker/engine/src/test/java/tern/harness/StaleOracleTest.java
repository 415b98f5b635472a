package tern.harness;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.engine.actors.RandomTerms;
import tern.engine.actors.RandomTerms.Note;
import tern.engine.explore.StateGraph;
import tern.testing.TestSeed;

/// Compares [Check#dropStaleMessages] with the search without any reduction, on [RandomTerms].
/// `-Dstale.systems=N` sets the number of systems in the exhaustive tier.
@Tag("seeded")
class StaleOracleTest {
  /// The number of states above which a system is passed over.
  private static final int MAX_STATES = Integer.getInteger("stale.states", 3_000);

  /// The number of compared systems that have each feature.
  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  @Tag("exhaustive")
  void aFewSystemsBehaveAsWithoutTheReduction() {
    compareSystems(/* seed= */ 1, /* systems= */ 20);
    for (var feature : List.of("BAG", "FIFO", "SET", "symmetric", "refuted", "smaller")) {
      assertTrue(counts.containsKey(feature), feature);
    }
  }

  @Test
  @Tag("exhaustive")
  void manySystemsBehaveAsWithoutTheReduction() {
    compareSystems(TestSeed.VALUE, Integer.getInteger("stale.systems", 150));
    System.out.println(counts);
  }

  private void compareSystems(long seed, int systems) {
    var random = new SplittableRandom(seed);
    while (counts.getOrDefault("systems", 0) < systems) {
      var system = new RandomTerms(random.nextLong());
      try {
        plainResult(system).ifPresent(plain -> compare(system, plain));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(system + ": " + e, e);
      }
    }
  }

  private static Optional<Result<World<Note>, ActorEvent>> plainResult(RandomTerms system) {
    try {
      var result = Check.of(system).threads(1).maxStates(MAX_STATES).run();
      return Optional.of(result).filter(it -> it.graph().complete());
    } catch (UnboundedException e) {
      return Optional.empty();
    }
  }

  private static Check<World<Note>, ActorEvent> reduced(RandomTerms system, int threads) {
    var check = Check.of(system).dropStaleMessages().threads(threads);
    return system.isSymmetric() ? check.symmetry() : check;
  }

  private void compare(RandomTerms system, Result<World<Note>, ActorEvent> plain) {
    var result = reduced(system, 1).run();
    assertTrue(result.graph().complete());
    assertEquals(behaviour(system, plain.graph()), behaviour(system, result.graph()));
    assertEquals(violated(plain), violated(result));
    assertEquals(plain.undecided(), result.undecided());
    // A dropped message counts as delivered, even if a bound prevents its delivery.
    assertTrue(plain.neverHappened().containsAll(result.neverHappened()));
    result.violations().forEach(it -> requireReal(system, it));

    var parallel = reduced(system, 2).run();
    assertEquals(result.toString(), parallel.toString());
    assertEquals(rounds(result), rounds(parallel));

    compareEarlyStop(system, plain);
    compareDepthAtLimit(system, plain, Math.max(1, result.graph().size() / 2));
    count(system, plain, result);
  }

  /// Requires that a search which stops early still finds a violation within the plain one's depth.
  private static void compareEarlyStop(RandomTerms system, Result<World<Note>, ActorEvent> plain) {
    var traces = plain.violations().stream().filter(it -> !isGoal(system, it));
    traces
        .mapToInt(it -> it.path().length())
        .min()
        .ifPresent(steps -> {
          var first = reduced(system, 2).untilFirst().maxDepth(steps + 1).run();
          assertFalse(first.violations().isEmpty());
          assertTrue(violated(plain).containsAll(violated(first)));
          first.violations().forEach(it -> requireReal(system, it));
        });
  }

  /// Requires that a search which reaches its limit on states claims no level with a violation.
  private static void compareDepthAtLimit(
      RandomTerms system, Result<World<Note>, ActorEvent> plain, int states) {
    var result =
        reduced(system, 1).maxStates(states).run((found, waiting, transitions, depth) -> {});
    var graph = result.graph();
    result.violations().stream()
        .filter(it -> !isGoal(system, it))
        .forEach(it -> requireReal(system, it));
    if (result.violations().isEmpty()) {
      plain.violations().stream()
          .filter(it -> !isGoal(system, it))
          .forEach(it -> assertTrue(it.path().length() + 1 >= graph.depth(), it::what));
    }
  }

  /// Returns the visible parts of all states, and the pairs of them that a step changes.
  private static Set<Object> behaviour(
      RandomTerms system, StateGraph<World<Note>, ActorEvent> graph) {
    long[] visible =
        IntStream.range(0, graph.size()).mapToLong(it -> system.visible(graph.state(it))).toArray();
    var all = new HashSet<Object>();
    for (int state = 0; state < graph.size(); state++) {
      long from = visible[state];
      all.add(from);
      graph.forEachStep(
          state,
          (event, next) -> {
            if (visible[next] != from) {
              all.add(List.of(from, visible[next]));
            }
          });
    }
    return all;
  }

  private static Set<String> violated(Result<?, ?> result) {
    return result.violations().stream().map(Violation::property).collect(toSet());
  }

  private static int rounds(Result<?, ?> result) {
    return result.graph().staleReport().orElseThrow().round();
  }

  private static Optional<Property<World<Note>>> property(
      RandomTerms system, Violation<?, ?> violation) {
    return system.properties().stream()
        .filter(it -> it.name().equals(violation.property()))
        .findAny();
  }

  private static boolean isGoal(RandomTerms system, Violation<?, ?> violation) {
    return property(system, violation)
        .filter(it -> it.kind() == Property.Kind.SOMETIMES)
        .isPresent();
  }

  /// Requires that a counterexample is a run of the unreduced system, and ends in its violation.
  private static void requireReal(
      RandomTerms system, Violation<World<Note>, ActorEvent> violation) {
    var path = violation.path();
    var walk = new Walk<>(system);
    assertEquals(walk.state(), path.initial());
    path.steps().forEach(walk::take); // throws unless the step is enabled
    var property = property(system, violation).orElse(null);
    if (property == null) {
      assertThrows(IllegalStateException.class, walk::steps);
    } else if (property.kind() == Property.Kind.EVERY_STEP) {
      assertFalse(property.allows(path.state(path.length() - 1), path.last()));
    } else {
      assertFalse(property.test().test(path.last()));
    }
  }

  private void count(RandomTerms system, Result<?, ?> plain, Result<?, ?> result) {
    countIf(true, "systems");
    countIf(true, system.network().name());
    countIf(system.isSymmetric(), "symmetric");
    countIf(system.restartsWithLowerTerm(), "lowers a term");
    countIf(rounds(result) > 1, "refuted");
    countIf(!result.graph().staleReport().orElseThrow().dropped(), "unsettled");
    countIf(!system.isSymmetric() && result.states() < plain.states(), "smaller");
    countIf(result.holds(), "passes");
    countIf(!result.graph().caught().isEmpty(), "throws");
    countIf(violated(result).contains("Allowed"), "forbidden step");
  }

  private void countIf(boolean applies, String feature) {
    if (applies) {
      counts.merge(feature, 1, Integer::sum);
    }
  }
}
