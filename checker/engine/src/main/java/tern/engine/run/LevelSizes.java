package tern.engine.run;

import java.util.ArrayDeque;
import java.util.List;
import tern.engine.explore.StateGraph;

/// The sizes of the breadth-first levels of a search that has stopped.
///
/// @param last the sizes of the last few levels whose states have all been found
/// @param early the number of states in the first half of the levels
record LevelSizes(List<Integer> last, int early) {
  private static final int KEPT = 5;

  static LevelSizes of(StateGraph<?, ?> graph) {
    var last = new ArrayDeque<>(List.of(graph.starts()));
    int early = graph.starts();
    int end = graph.starts();
    for (int level = 2; level <= graph.completeDepth() + 1 && end < graph.size(); level++) {
      int next = endOfChildren(graph, end);
      last.addLast(next - end);
      if (last.size() > KEPT) {
        last.removeFirst();
      }
      end = next;
      early = 2 * level <= graph.depth() ? end : early;
    }
    return new LevelSizes(List.copyOf(last), early);
  }

  /// Returns the first state whose parent is not below `end`. States are numbered in the order of
  /// their parents.
  private static int endOfChildren(StateGraph<?, ?> graph, int end) {
    int found = end;
    for (long stride = 1; stride > 0; ) {
      long last = found + stride - 1;
      if (last < graph.size() && graph.parent((int) last) < end) {
        found = (int) last + 1;
        stride *= 2;
      } else {
        stride /= 2;
      }
    }
    return found;
  }
}
