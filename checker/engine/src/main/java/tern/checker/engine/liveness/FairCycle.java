package tern.checker.engine.liveness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;

/// Builds a weakly fair cycle for a liveness counterexample. The cycle starts at the first node of
/// a strongly connected component. It must satisfy every fairness condition. Each condition covers
/// a group of steps, called a source. The cycle satisfies the condition if it takes one of these
/// steps, or visits a state in which none of them is enabled.
///
/// The construction is greedy: it goes to the nearest edge that satisfies one more condition, and
/// returns to the start once all are satisfied.
final class FairCycle {
  private static final int NONE = -1;

  private final Subgraph subgraph;
  private final Subgraph.Part part;
  private final List<Integer> edges = new ArrayList<>();
  private int at;

  /// A bit set of the fairness conditions that the cycle does not satisfy yet. Each has been
  /// enabled in every state so far, and none of its steps has been taken.
  private long waiting;

  private FairCycle(Subgraph subgraph, Subgraph.Part part) {
    this.subgraph = subgraph;
    this.part = part;
    this.at = part.first();
    this.waiting = subgraph.offered(at);
  }

  /// Returns the edges of a weakly fair cycle within the strongly connected component `part`. The
  /// cycle starts at the component's first node, and is empty if no fair step is enabled there.
  static List<Integer> of(Subgraph subgraph, Subgraph.Part part) {
    var cycle = new FairCycle(subgraph, part);
    while (cycle.waiting != 0) {
      cycle.walk(cycle::satisfiesASource);
    }
    if (cycle.at != part.first()) {
      cycle.walk(edge -> subgraph.target(edge) == part.first());
    }
    return cycle.edges;
  }

  private boolean satisfiesASource(int edge) {
    return (after(edge) & waiting) != waiting;
  }

  /// Returns a bit set of the fairness conditions that `edge` leaves unsatisfied. These are the
  /// conditions that have an enabled step in the edge's target state, except the condition that
  /// covers the edge itself.
  private long after(int edge) {
    return subgraph.offered(subgraph.target(edge)) & ~subgraph.source(edge);
  }

  /// Extends the cycle by a shortest path whose final edge satisfies the predicate `last`.
  private void walk(IntPredicate last) {
    var by = new int[subgraph.size()];
    var from = new int[subgraph.size()];
    Arrays.fill(by, NONE);
    var queue = new ArrayDeque<Integer>();
    queue.add(at);
    while (true) {
      int node = queue.remove();
      for (int edge = subgraph.begin(node); edge < subgraph.begin(node + 1); edge++) {
        int target = subgraph.target(edge);
        if (!part.contains(target)) {
          continue;
        }
        if (last.test(edge)) {
          go(node, edge, by, from);
          return;
        }
        if (by[target] == NONE && target != at) {
          by[target] = edge;
          from[target] = node;
          queue.add(target);
        }
      }
    }
  }

  private void go(int node, int edge, int[] by, int[] from) {
    var way = new ArrayList<>(List.of(edge));
    for (int back = node; back != at; back = from[back]) {
      way.add(by[back]);
    }
    Collections.reverse(way);
    for (int step : way) {
      waiting &= after(step);
      edges.add(step);
    }
    at = subgraph.target(edge);
  }
}
