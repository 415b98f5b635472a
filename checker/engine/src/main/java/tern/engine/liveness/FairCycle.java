package tern.engine.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import tern.checker.engine.Step;
import tern.engine.explore.Cursor;
import tern.engine.explore.StateGraph;

/// Builds a fair cycle for a liveness counterexample. The cycle satisfies a condition if it takes
/// one of the condition's steps. It also satisfies a weak condition that is disabled in one of its
/// states, and a strong condition that is disabled in all of them.
///
/// The construction is greedy: it goes to the nearest edge that satisfies one more condition, and
/// returns to the start once all are satisfied.
final class FairCycle {
  private static final int NONE = -1;

  private final Subgraph part;
  private final List<Integer> edges = new ArrayList<>();
  private final BitSet taken = new BitSet();
  private int at;

  /// The weak conditions that have been enabled in every state so far, and have taken no step.
  private Set<Integer> weak = new HashSet<>();

  /// The strong conditions that have been enabled in some state so far, and have taken no step.
  private final Set<Integer> strong = new HashSet<>();

  // The edge by which, and the node from which, the current search has reached each node.
  private final int[] reachedBy;
  private final int[] reachedFrom;

  private FairCycle(Subgraph part, int start) {
    this.part = part;
    this.at = start;
    this.reachedBy = new int[part.size()];
    this.reachedFrom = new int[part.size()];
    Arrays.fill(reachedBy, NONE);
    for (int condition : part.enabled(start)) {
      (part.fairness.isStrong(condition) ? strong : weak).add(condition);
    }
  }

  /// Returns a fair cycle from `state` within `part`, which [FairComponents] has found. The cycle
  /// is empty if no fair step is enabled in `state`.
  static <S, E> List<Step<S, E>> of(
      Subgraph part, int state, StateGraph<S, E> graph, Cursor<S, E> cursor) {
    int start = part.node(state);
    var cycle = new FairCycle(part, start);
    while (cycle.isUnfair() || cycle.at != start) {
      cycle.extendTo(cycle.isUnfair() ? cycle::satisfiesMore : edge -> part.target(edge) == start);
    }
    return cycle.edges.stream()
        .map(edge ->
            new Step<>(
                cursor.event(part.label(edge).event()), graph.state(part.state(part.target(edge)))))
        .toList();
  }

  private boolean isUnfair() {
    return !weak.isEmpty() || !strong.isEmpty();
  }

  private boolean satisfiesMore(int edge) {
    for (int condition : part.label(edge).satisfies()) {
      if (weak.contains(condition) || strong.contains(condition)) {
        return true;
      }
    }
    int stillEnabled = 0;
    for (int condition : part.enabled(part.target(edge))) {
      stillEnabled += weak.contains(condition) ? 1 : 0;
    }
    return stillEnabled < weak.size();
  }

  /// Extends the cycle by a shortest path whose final edge satisfies the predicate `last`.
  private void extendTo(IntPredicate last) {
    var queue = new IntStack();
    queue.push(at);
    for (int head = 0; head < queue.size(); head++) {
      int node = queue.get(head);
      for (int edge = part.begin(node); edge < part.begin(node + 1); edge++) {
        if (last.test(edge)) {
          takePathTo(node, edge);
          while (queue.size() > 0) {
            reachedBy[queue.pop()] = NONE;
          }
          return;
        }
        int target = part.target(edge);
        if (reachedBy[target] == NONE && target != at) {
          reachedBy[target] = edge;
          reachedFrom[target] = node;
          queue.push(target);
        }
      }
    }
    throw new IllegalStateException("a fair component has no fair cycle");
  }

  private void takePathTo(int node, int edge) {
    var backwards = new ArrayList<>(List.of(edge));
    for (int back = node; back != at; back = reachedFrom[back]) {
      backwards.add(reachedBy[back]);
    }
    backwards.reversed().forEach(this::take);
  }

  private void take(int edge) {
    edges.add(edge);
    at = part.target(edge);
    for (int condition : part.label(edge).satisfies()) {
      taken.set(condition);
      strong.remove(condition);
    }
    var waiting = weak;
    weak = new HashSet<>();
    for (int condition : part.enabled(at)) {
      if (!taken.get(condition) && part.fairness.isStrong(condition)) {
        strong.add(condition);
      } else if (!taken.get(condition) && waiting.contains(condition)) {
        weak.add(condition);
      }
    }
  }
}
