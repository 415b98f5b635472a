package tern.engine.store;

/// A batch of int pairs that a [PairTable] looks up together. Each lookup in a large table waits
/// for main memory, and batching lets the CPU overlap those waits. Not thread-safe.
public final class PairBatch {
  public static final int MAX = 256;

  public final long[] wanted = new long[MAX];

  /// The result of the lookup: the id of each pair in `wanted`.
  public final int[] found = new int[MAX];

  /// Scratch space for a lookup. It holds the hashes of the pairs in `wanted`, for which the index
  /// gives possible ids, and then the pairs that really have those ids.
  final long[] scratch = new long[MAX];

  public int size;

  /// Replaces the batch's contents with `pairs` from index `from` up to, but excluding, `to`.
  public void set(long[] pairs, int from, int to) {
    size = to - from;
    System.arraycopy(pairs, from, wanted, 0, size);
  }

  public void add(long pair) {
    wanted[size++] = pair;
  }
}
