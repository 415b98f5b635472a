package tern.checker.engine;

/// A direct-mapped cache of recent [PairTable] lookups, small enough for the CPU cache. Not
/// thread-safe.
final class PairCache {
  private static final int BITS = 12;

  /// The cache entries. Each takes two array elements: a pair, then its id.
  private final long[] entries = new long[2 << BITS];

  /// Returns the id of a pair, or [PairTable#ABSENT] on a cache miss.
  int get(long pair) {
    int place = place(pair);
    return entries[place] == pair ? (int) entries[place + 1] : PairTable.ABSENT;
  }

  void put(long pair, int number) {
    int place = place(pair);
    entries[place] = pair;
    entries[place + 1] = number;
  }

  private static int place(long pair) {
    return Slots.of(pair, BITS) << 1;
  }
}
