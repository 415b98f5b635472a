package tern.engine.store;

import java.util.Arrays;

/// A direct-mapped cache of the successor states that one worker saw recently, small enough for the
/// CPU cache. Neighbouring states share successors, so about half of all steps hit this cache.
public final class RecentRoots {
  private static final int BITS = 14;

  /// Marks an empty cache entry. No compressed state has this value, because it consists of two ids
  /// that are not negative.
  private static final long NONE = -1;

  private final long[] roots = new long[1 << BITS];

  public RecentRoots() {
    Arrays.fill(roots, NONE);
  }

  /// Adds a state, given in its compressed form (see [VectorTree]). Returns false if the state was
  /// already in the cache.
  public boolean add(long root) {
    int slot = CacheSlots.of(root, BITS);
    boolean isNew = roots[slot] != root;
    roots[slot] = root;
    return isNew;
  }
}
