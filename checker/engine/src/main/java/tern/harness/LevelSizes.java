package tern.harness;

import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;
import tern.checker.engine.StateGraph;

/// The sizes of the breadth-first levels of a search that has stopped.
///
/// @param last the sizes of the last few levels whose states have all been found
/// @param early the number of states in the first half of the levels
/// @param total the number of states up to the last of these levels
record LevelSizes(List<Integer> last, int early, int total) {
  private static final int KEPT = 5;

  /// The margin for a guess at the number of all states.
  private static final double MARGIN = 1.25;

  static LevelSizes of(StateGraph<?, ?> graph) {
    var last = new ArrayDeque<>(List.of(graph.starts()));
    int early = graph.starts();
    int end = graph.starts();
    for (int level = 2; end <= graph.expanded() && end < graph.size(); level++) {
      int next = endOfChildren(graph, end);
      last.addLast(next - end);
      if (last.size() > KEPT) {
        last.removeFirst();
      }
      end = next;
      early = 2 * level <= graph.depth() ? end : early;
    }
    return new LevelSizes(List.copyOf(last), early, end);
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

  /// Returns the ratio of a level to the one before it, counting back from the last level.
  double growth(int back) {
    int index = last.size() - 1 - back;
    return (double) last.get(index) / last.get(index - 1);
  }

  /// Returns a number of states that probably suffices, if the last two levels have shrunk.
  OptionalLong likelyTotal() {
    if (last.size() < 3 || growth(0) >= 1 || growth(1) > 1) {
      return OptionalLong.empty();
    }
    // Just past the peak, the ratio is near 1, and about as many states are left as were found.
    double rest = Math.min(1.5 * total, last.getLast() * growth(0) / (1 - growth(0)));
    return OptionalLong.of((long) Math.ceil(MARGIN * (total + rest)));
  }
}
