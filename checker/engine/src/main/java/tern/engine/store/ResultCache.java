package tern.engine.store;

import org.jspecify.annotations.Nullable;

/// A direct-mapped cache from pairs of ids to results, small enough for the CPU cache. Not
/// thread-safe.
public final class ResultCache<T> {
  private final int bits;
  private final long[] pairs;
  private final @Nullable Object[] results;

  public ResultCache(VectorTree tree) {
    this.bits = CacheSlots.bits(tree);
    this.pairs = new long[1 << bits];
    this.results = new Object[1 << bits];
  }

  /// Returns the result for a pair, or null on a cache miss.
  @SuppressWarnings("unchecked")
  public @Nullable T get(long pair) {
    int slot = CacheSlots.of(pair, bits);
    return pairs[slot] == pair ? (T) results[slot] : null;
  }

  public void put(long pair, T result) {
    int slot = CacheSlots.of(pair, bits);
    pairs[slot] = pair;
    results[slot] = result;
  }
}
