package tern.checker.engine;

import java.util.Arrays;

/// A direct-mapped cache of the successor states that one worker saw recently, small enough for the
/// CPU cache. Neighbouring states share successors, so about half of all steps hit this cache.
final class RecentRoots {
  private static final int BITS = 14;

  /// Marks an empty slot. No root pair has this value, because ids are not negative.
  private static final long NONE = -1;

  private final long[] roots = new long[1 << BITS];

  RecentRoots() {
    Arrays.fill(roots, NONE);
  }

  /// Adds a state by its root pair. Returns false if it was already in the cache.
  boolean add(long root) {
    int slot = Slots.of(root, BITS);
    boolean isNew = roots[slot] != root;
    roots[slot] = root;
    return isNew;
  }
}
