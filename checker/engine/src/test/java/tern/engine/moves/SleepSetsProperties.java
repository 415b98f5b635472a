package tern.engine.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Assume;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.explore.Counters;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Gossip;
import tern.engine.explore.Limits;
import tern.engine.explore.PlainSearch;
import tern.engine.explore.RandomSystem;
import tern.engine.explore.StateGraph;
import tern.engine.explore.TwoOutcomes;
import tern.engine.explore.TwoPhaseCommit;
import tern.engine.system.ExplorationException;
import tern.harness.StateMachine;
import tern.testing.Sharded;

/// Tests that sleep sets change neither the states nor their order, parents and counts.
@Tag("seeded")
class SleepSetsProperties {
  private static final int MAX = 5_000;

  private static <S, N, M, E> StateGraph<S, E> explore(NodeSystem<S, N, M, E> system, int threads) {
    var limits = new Limits(2 * MAX, Limits.NONE.time());
    return new Explorer(threads).explore(system, List.of(), limits, ExploreProgress.NONE);
  }

  private static <S, E> void assertFindsTheSame(
      PlainSearch<S, ?, ?, E> plain, StateGraph<S, E> graph) {
    var states = new ArrayList<S>();
    var parents = new ArrayList<S>();
    for (int state = 0; state < graph.size(); state++) {
      states.add(graph.state(state));
      parents.add(graph.state(graph.parent(state)));
    }
    assertSame("state", List.copyOf(plain.parents.keySet()), states);
    assertSame("parent", List.copyOf(plain.parents.values()), parents);
    assertEquals(plain.transitions, graph.transitions());
    assertEquals(plain.actions, new TreeMap<>(graph.actionCounts()));
    assertEquals(plain.failures, new TreeSet<>(graph.failures().keySet()));
  }

  private static void assertSame(String what, List<?> expected, List<?> found) {
    for (int place = 0; place < Math.min(expected.size(), found.size()); place++) {
      assertEquals(expected.get(place), found.get(place), what + " " + place);
    }
    assertEquals(expected.size(), found.size());
  }

  /// Returns the number of states with a non-empty sleep set. Exact only if no set has been
  /// discarded.
  private static long sleepers(StateGraph<?, ?> graph) {
    long sleepers = 0;
    for (int state = 0; state < graph.size(); state++) {
      sleepers += graph.sleepSets().get(state) == 0 ? 0 : 1;
    }
    return sleepers;
  }

  @Property(tries = 500, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  @Sharded(2)
  void sleepSetsKeepTheGraphOfARandomSystem(@ForAll long seed) {
    var system = RandomSystem.of(seed);
    var plain = new PlainSearch<>(system, MAX);
    Assume.that(plain.isWithin());
    var graph = explore(system, 1);
    Statistics.label("some step is left out")
        .collect(sleepers(graph) > 0)
        .coverage(covered -> covered.check(true).percentage(part -> part > 90));
    Statistics.label("something fails")
        .collect(!graph.failures().isEmpty())
        .coverage(covered -> covered.check(true).percentage(part -> part > 10));
    assertFindsTheSame(plain, graph);
    assertFindsTheSame(plain, explore(system, 2));
  }

  @Property(tries = 100, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  void sleepSetsKeepTheGraphOfASystemWithAllKindsOfChannel(@ForAll long seed) {
    var system = RandomSystem.varied(seed);
    var plain = new PlainSearch<>(system, MAX);
    Assume.that(plain.isWithin());
    var graph = explore(system, 1);
    Statistics.label("some step is left out")
        .collect(sleepers(graph) > 0)
        .coverage(covered -> covered.check(true).percentage(part -> part > 80));
    assertFindsTheSame(plain, graph);
    assertFindsTheSame(plain, explore(system, 2));
  }

  @Example
  void sleepSetsKeepTheGraphOfManyFullyConnectedNodes() {
    for (var system : List.of(Gossip.pairs(16), Gossip.inboxes(16), Gossip.inboxes(40))) {
      var plain = new PlainSearch<>(system, MAX);
      assertTrue(plain.isWithin() && plain.parents.size() > 200, plain.parents.size() + " states");
      assertFindsTheSame(plain, explore(system, 2));
    }
  }

  /// These seeds expose bugs that few random systems do. In them, a step of the receiver changes a
  /// message's outcome, or the receiver can choose among several messages.
  @Example
  void sleepSetsKeepTheGraphIfAMessageHasSeveralOutcomes() {
    for (int seed : new int[] {165, 170, 228}) {
      var system = RandomSystem.of(seed);
      assertFindsTheSame(new PlainSearch<>(system, MAX), explore(system, 2));
    }
  }

  @Example
  void aMessageWhoseOutcomesShareAnEventIsNotSkipped() {
    var system = new TwoOutcomes();
    assertFindsTheSame(new PlainSearch<>(system, MAX), explore(system, 1));
  }

  /// A state machine with two steps from its initial state. Its code throws after the second one.
  private record Fork() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer state) {
      if (state == 2) {
        throw new IllegalStateException("a mistake");
      }
      return state == 0 ? List.of(new Step<>("left", 1), new Step<>("right", 2)) : List.of();
    }

    @Override
    public String action(String event) {
      return event;
    }
  }

  @Example
  void movesAreNotComputedBeforeTheirStateIsExpanded() {
    var e = assertThrows(ExplorationException.class, () -> explore(new Fork(), 1));
    assertEquals(
        "the protocol threw java.lang.IllegalStateException: a mistake, after right",
        e.getMessage());
  }

  @Example
  void sleepSetsKeepTheGraphOfTwoPhaseCommit() {
    var system = new TwoPhaseCommit(4);
    assertFindsTheSame(new PlainSearch<>(system, MAX), explore(system, 2));
  }

  @Example
  void stepsOfIndependentCountersAreFollowedInOneOrderOnly() {
    var graph = explore(Counters.of(3, 4), 1);
    assertEquals(125, graph.size());
    // All but 13 states have a sleep set. In those 13, the next increment is of the only counter
    // below its limit, or is taken before all others.
    assertEquals(112, sleepers(graph));
  }
}
