package tern.engine.store;

/// A direct-mapped cache of recent [PairTable] lookups, small enough for the CPU cache. Not
/// thread-safe.
public final class PairCache {
  private final int bits;

  /// The cache entries. Each takes two array elements: a pair, then its id.
  private final long[] entries;

  public PairCache(VectorTree tree) {
    this.bits = CacheSlots.bits(tree);
    this.entries = new long[2 << bits];
  }

  /// Returns the id of a pair, or [PairTable#ABSENT] on a cache miss.
  public int get(long pair) {
    int offset = offset(pair);
    return entries[offset] == pair ? (int) entries[offset + 1] : PairTable.ABSENT;
  }

  public void put(long pair, int id) {
    int offset = offset(pair);
    entries[offset] = pair;
    entries[offset + 1] = id;
  }

  private int offset(long pair) {
    return CacheSlots.of(pair, bits) << 1;
  }
}
