package tern.checker.conform;

import java.util.List;
import tern.checker.conform.JavaGraph.Edge;

/// A path through a [ComparedGraph].
///
/// @param start the number of its initial state
record Route<E>(int start, List<Edge<E>> edges) {
  /// Returns the number of the last state.
  int end() {
    return edges.isEmpty() ? start : edges.getLast().target();
  }

  int length() {
    return edges.size();
  }
}
