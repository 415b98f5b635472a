package tern.binding.referee;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import tern.checker.value.SpecState;
import tern.engine.explore.StateGraph;

/// Chooses the states of a complete graph that the [Referee] has TLC recompute. The choice depends
/// only on the numbers of the states, and so not on the number of threads.
final class GraphSample {
  /// The size of a sample, unless the graph is smaller.
  static final int STATES = 1_000;

  /// A prime above the largest graph. Its multiples visit all states in a scattered order.
  private static final long STRIDE = 2_654_435_761L;

  private final StateGraph<Object, Object> graph;
  private final Predicate<SpecState> isWithinConstraints;
  private final NavigableMap<Integer, SpecState> sample = new TreeMap<>();

  private GraphSample(StateGraph<Object, Object> graph, Predicate<SpecState> isWithinConstraints) {
    this.graph = graph;
    this.isWithinConstraints = isWithinConstraints;
  }

  /// Returns states within the constraints, by their numbers: the source of a step of each action,
  /// a state of each level, and others from the whole graph. Of more than [#STATES] levels, it
  /// takes evenly spaced ones, including the last.
  static NavigableMap<Integer, SpecState> of(
      StateGraph<Object, Object> graph, Predicate<SpecState> isWithinConstraints) {
    return new GraphSample(graph, isWithinConstraints).choose();
  }

  private NavigableMap<Integer, SpecState> choose() {
    graph.firstSources().values().forEach(this::add);
    var starts = levelStarts();
    int spacing = Math.ceilDiv(starts.size() - 1, STATES);
    for (int level = starts.size() - 2; level >= 0; level -= spacing) {
      int state = starts.get(level + 1) - 1;
      while (state >= starts.get(level) && !add(state)) {
        state--;
      }
    }
    for (long i = 0; i < graph.size() && sample.size() < STATES; i++) {
      add((int) (i * STRIDE % graph.size()));
    }
    return sample;
  }

  /// Returns the first state of each level, and then the size of the graph. A level begins with the
  /// first state whose parent is in the level before.
  private List<Integer> levelStarts() {
    var starts = new ArrayList<>(List.of(0));
    for (int state = graph.starts(); state < graph.size(); state++) {
      if (graph.parent(state) >= starts.getLast()) {
        starts.add(state);
      }
    }
    starts.add(graph.size());
    return starts;
  }

  /// Adds a state if it is within the constraints, and returns whether it is.
  private boolean add(int number) {
    var state = (SpecState) graph.state(number);
    boolean isWithin = isWithinConstraints.test(state);
    if (isWithin) {
      sample.put(number, state);
    }
    return isWithin;
  }
}
