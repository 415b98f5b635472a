package tern.checker.engine.liveness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;

/// Builds a fair cycle through the first node of a fair component: each source takes a step on the
/// cycle, or is disabled somewhere on it. It greedily visits the nearest edge that satisfies
/// another source, then returns to the start.
final class FairCycle {
  private static final int NONE = -1;

  private final Subgraph subgraph;
  private final Subgraph.Part part;
  private final List<Integer> edges = new ArrayList<>();
  private int at;

  /// The bit set of the sources that have neither taken a step nor been disabled yet.
  private long waiting;

  private FairCycle(Subgraph subgraph, Subgraph.Part part) {
    this.subgraph = subgraph;
    this.part = part;
    this.at = part.first();
    this.waiting = subgraph.offered(at);
  }

  /// Returns the cycle's edges. The list is empty if no source is enabled at the first node.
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

  /// Returns the sources that an edge leaves unsatisfied: those that are enabled at its target and
  /// did not take it.
  private long after(int edge) {
    return subgraph.offered(subgraph.target(edge)) & ~subgraph.source(edge);
  }

  /// Extends the cycle by a shortest path that ends with an edge that satisfies `last`.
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
