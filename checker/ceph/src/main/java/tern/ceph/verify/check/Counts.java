package tern.ceph.verify.check;

/// The size of a state graph.
///
/// @param distinct the number of distinct states
/// @param transitions the number of distinct tuples (state, action, parameters, successor)
/// @param depth the number of states on the longest shortest path from the initial state
/// @param seconds the duration of the exploration
public record Counts(long distinct, long transitions, int depth, double seconds) {

  /// Whether both graphs have the same number of states, number of transitions and depth.
  boolean sameSize(Counts other) {
    return distinct == other.distinct && transitions == other.transitions && depth == other.depth;
  }
}
