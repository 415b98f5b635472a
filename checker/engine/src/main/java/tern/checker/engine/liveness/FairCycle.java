package tern.checker.engine.liveness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;

/// A way from the first node of a fair part back to it, on which each source offers nothing at some
/// node or takes a step: always on to what is nearest of that, then home.
final class FairCycle {
  private static final int NONE = -1;

  private final Subgraph subgraph;
  private final Subgraph.Part part;
  private final List<Integer> edges = new ArrayList<>();
  private int at;

  /// The sources that have not had their turn.
  private long waiting;

  private FairCycle(Subgraph subgraph, Subgraph.Part part) {
    this.subgraph = subgraph;
    this.part = part;
    this.at = part.first();
    this.waiting = subgraph.offered(at);
  }

  /// Its edges; none if no source has anything to offer at the first node.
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

  /// Of the sources that wait, those which still do after an edge; others may be among them.
  private long after(int edge) {
    return subgraph.offered(subgraph.target(edge)) & ~subgraph.source(edge);
  }

  /// Goes the shortest way through an edge of this kind.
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
