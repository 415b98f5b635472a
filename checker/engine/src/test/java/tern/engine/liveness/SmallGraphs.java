package tern.engine.liveness;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import tern.engine.liveness.SmallGraph.Assumed;
import tern.engine.liveness.SmallGraph.Edge;
import tern.engine.liveness.SmallGraph.Fair;

/// Generates random graphs of a few states.
final class SmallGraphs {
  static final int STATES = 5;
  private static final int SOURCES = 3;

  private static final List<String> TASKS = List.of("A1", "A2", "B1", "R1");

  private SmallGraphs() {}

  /// Returns a generator of graphs with 2 to 12 random edges, and random tasks, quiescent states
  /// and failed states.
  static Arbitrary<SmallGraph> all() {
    var states = Arbitraries.integers().between(0, STATES - 1);
    var edge =
        Combinators.combine(states, states, Arbitraries.integers().between(0, SOURCES))
            .as((from, to, source) -> List.of(from, to, source));
    var tasks = Arbitraries.subsetOf(TASKS).map(List::copyOf).list().ofSize(STATES);
    return Combinators.combine(
            edge.list().ofMinSize(2).ofMaxSize(12),
            tasks,
            some(states),
            some(states).filter(dead -> !dead.contains(0)))
        .as(SmallGraphs::graph);
  }

  /// Returns a generator of graphs with many cycles, overlapping weak and strong conditions, a
  /// premise and a bound.
  static Arbitrary<SmallGraph> withAssumptions() {
    return Arbitraries.randomValue(random -> {
      var edges = new ArrayList<List<Integer>>();
      for (int i = 6 + random.nextInt(9); i > 0; i--) {
        edges.add(List.of(random.nextInt(STATES), random.nextInt(STATES), random.nextInt(6)));
      }
      var tasks = new ArrayList<List<String>>();
      for (int state = 0; state < STATES; state++) {
        tasks.add(TASKS.stream().filter(task -> random.nextInt(4) > 0).toList());
      }
      var fairness = new ArrayList<Fair>();
      for (int i = random.nextInt(12); i > 0; i--) {
        fairness.add(new Fair(subset(random, 6, 0.3), random.nextBoolean()));
      }
      var assumed =
          new Assumed(
              fairness,
              subset(random, STATES, 0.4),
              random.nextInt(4) == 0,
              subset(random, STATES, 0.1));
      return graph(edges, tasks, Set.of(), subset(random, STATES, 0.04)).assuming(assumed);
    });
  }

  private static Set<Integer> subset(Random random, int size, double share) {
    return IntStream.range(0, size)
        .filter(it -> random.nextDouble() < share)
        .boxed()
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Arbitrary<Set<Integer>> some(Arbitrary<Integer> states) {
    return states.set().ofMaxSize(2);
  }

  private static SmallGraph graph(
      List<List<Integer>> edges, List<List<String>> tasks, Set<Integer> quiet, Set<Integer> dead) {
    var numbered = new ArrayList<Edge>();
    for (var edge : edges) {
      numbered.add(new Edge(edge.get(0), edge.get(1), edge.get(2), numbered.size()));
    }
    var byState = new TreeMap<Integer, List<String>>();
    tasks.forEach(each -> byState.put(byState.size(), each));
    return new SmallGraph(numbered, byState, quiet, dead, Assumed.PLAIN);
  }
}
