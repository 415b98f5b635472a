package tern.engine.liveness;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Finds the largest sets of states in which a fair behaviour can cycle forever.
///
/// A strongly connected component is fair if each weak condition has an edge within it or is
/// disabled at one of its nodes, and each strong condition has an edge within it or is disabled at
/// all of them. If a weak condition fails, no subset is fair. If a strong one fails, the nodes that
/// enable it are removed, and the components of the remaining nodes are examined in turn. Each such
/// round takes linear time.
final class FairComponents {
  private static final int NO_EDGE = -1;

  private final Subgraph part;
  private final Map<Integer, Usage> usages = new HashMap<>();

  /// The nodes that may still lie on a fair cycle.
  private final BitSet kept = new BitSet();

  /// The nodes that are known to lie on no fair cycle, and have yet to be removed.
  private final IntStack unfair = new IntStack();

  /// The nodes that enable one condition, and the number of remaining edges that satisfy it.
  private static final class Usage {
    private final IntStack enabledAt = new IntStack();
    private int edges;
  }

  private FairComponents(Subgraph part) {
    this.part = part;
    for (int node = 0; node < part.size(); node++) {
      for (int condition : part.enabled(node)) {
        usage(condition).enabledAt.push(node);
      }
    }
    for (int edge = 0; edge < part.edges(); edge++) {
      for (int condition : part.label(edge).satisfies()) {
        usage(condition).edges++;
      }
    }
  }

  /// Passes each largest fair set of two or more of the nodes `among` to `visitor`.
  static void find(Subgraph subgraph, BitSet among, Consumer<Subgraph> visitor) {
    var open = new ArrayDeque<Subgraph>();
    subgraph.partsOf(among, open::add);
    while (!open.isEmpty()) {
      var part = open.remove();
      var kept = new FairComponents(part).trim();
      if (kept.cardinality() == part.size()) {
        visitor.accept(part);
      } else if (!kept.isEmpty()) {
        part.partsOf(kept, open::add);
      }
    }
  }

  private Usage usage(int condition) {
    return usages.computeIfAbsent(condition, key -> new Usage());
  }

  /// Returns the nodes that may still lie on a fair cycle: all of them if the component is fair.
  private BitSet trim() {
    kept.set(0, part.size());
    usages.keySet().forEach(this::markIfUnsatisfiable);
    if (unfair.size() > 0) {
      removeUnfair();
    }
    return kept;
  }

  /// Marks the nodes that enable a condition for removal, if the condition has no edge left, and is
  /// strong or is enabled at every node.
  private void markIfUnsatisfiable(int condition) {
    var usage = usage(condition);
    if (usage.edges == 0
        && (part.fairness.isStrong(condition) || usage.enabledAt.size() == part.size())) {
      while (usage.enabledAt.size() > 0) {
        unfair.push(usage.enabledAt.pop());
      }
    }
  }

  /// Removes the unfair nodes with their edges. If a condition thereby loses its last edge, further
  /// nodes are marked at once, so that a long chain of such conditions needs only one round.
  private void removeUnfair() {
    // The edges into each node, as linked lists.
    var firstInto = new int[part.size()];
    var nextInto = new int[part.edges()];
    Arrays.fill(firstInto, NO_EDGE);
    for (int edge = 0; edge < nextInto.length; edge++) {
      nextInto[edge] = firstInto[part.target(edge)];
      firstInto[part.target(edge)] = edge;
    }
    var removed = new boolean[nextInto.length];
    while (unfair.size() > 0) {
      int node = unfair.pop();
      if (kept.get(node)) {
        kept.clear(node);
        for (int edge = part.begin(node); edge < part.begin(node + 1); edge++) {
          remove(edge, removed);
        }
        for (int edge = firstInto[node]; edge != NO_EDGE; edge = nextInto[edge]) {
          remove(edge, removed);
        }
      }
    }
  }

  private void remove(int edge, boolean[] removed) {
    if (!removed[edge]) {
      removed[edge] = true;
      for (int condition : part.label(edge).satisfies()) {
        usage(condition).edges--;
        markIfUnsatisfiable(condition);
      }
    }
  }
}
