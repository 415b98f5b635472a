package tern.checker.engine;

/// The hash function of the small direct-mapped caches.
final class Slots {
  private Slots() {}

  /// Returns the slot of a key in a table of `1 << bits` slots.
  static int of(long key, int bits) {
    return (int) ((key * 0x9E3779B97F4A7C15L) >>> (64 - bits));
  }
}
