package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// A direct-mapped cache from pairs of ids to results, small enough for the CPU cache. Not
/// thread-safe.
final class ResultCache<T> {
  private static final int BITS = 12;

  private final long[] pairs = new long[1 << BITS];
  private final @Nullable Object[] results = new Object[1 << BITS];

  /// Returns the result for a pair, or null on a cache miss.
  @SuppressWarnings("unchecked")
  @Nullable T get(long pair) {
    int place = Slots.of(pair, BITS);
    return pairs[place] == pair ? (T) results[place] : null;
  }

  void put(long pair, T result) {
    int place = Slots.of(pair, BITS);
    pairs[place] = pair;
    results[place] = result;
  }
}
