package tern.checker.engine;

/// A batch of int pairs that a [PairTable] looks up together. Each lookup in a large table waits
/// for main memory, and batching lets the CPU overlap those waits. Not thread-safe.
final class PairBatch {
  static final int MAX = 256;

  final long[] wanted = new long[MAX];

  /// The result of the lookup: the id of each pair in `wanted`.
  final int[] found = new int[MAX];

  /// Scratch space in which a lookup verifies its matches. The table's hash index gives a possible
  /// id for each pair in `wanted`. This array receives the pair that really has that id, so that
  /// the two pairs can be compared.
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
