package tern.checker.engine;

/// A batch of pairs that a [PairTable] looks up together. A lookup in a large table stalls on main
/// memory, and the stalls of independent lookups overlap. Not thread-safe.
final class PairBatch {
  static final int MAX = 256;

  final long[] wanted = new long[MAX];

  /// The result of the lookup: the id of each pair in `wanted`.
  final int[] found = new int[MAX];

  /// Scratch space: the pair that the table stores under each candidate id.
  final long[] there = new long[MAX];

  int size;

  /// Replaces the batch's contents with `pairs` from index `from` up to, but excluding, `to`.
  void set(long[] pairs, int from, int to) {
    size = to - from;
    System.arraycopy(pairs, from, wanted, 0, size);
  }

  void add(long pair) {
    wanted[size++] = pair;
  }
}
