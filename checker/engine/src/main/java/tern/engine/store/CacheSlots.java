package tern.engine.store;

/// The hash function of the small direct-mapped caches.
public final class CacheSlots {
  private static final int MIN_BITS = 4;
  private static final int MAX_BITS = 12;

  private CacheSlots() {}

  /// Returns the base-2 logarithm of the size of a cache that exists once for each cell or channel.
  /// The caches of a large tree are smaller, so that their total size is bounded.
  static int bits(VectorTree tree) {
    return Math.max(MIN_BITS, MAX_BITS - tree.shift);
  }

  /// Returns the slot of a key in a table of `1 << bits` slots, by Fibonacci hashing.
  public static int of(long key, int bits) {
    return (int) ((key * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - bits));
  }
}
