package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;

/// What a [TransitionCache] was asked lately, so that its large tables are left alone; for one
/// thread.
final class ThreadCache {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final int nodes;
  private final List<ResultCache<PackedMoves>> receipts = new ArrayList<>();
  private final PairCache extended = new PairCache();

  ThreadCache(TransitionCache<?, ?, ?, ?> cache) {
    this.cache = cache;
    this.nodes = cache.nodeCount();
    cache.links().forEach(_ -> receipts.add(new ResultCache<>()));
  }

  /// See [TransitionCache#receive].
  PackedMoves receive(int link, int number, int offer) {
    var latest = receipts.get(link);
    long pair = PairTable.pair(number, offer);
    var known = latest.get(pair);
    if (known == null) {
      known = cache.receive(link, number, offer);
      latest.put(pair, known);
    }
    return known;
  }

  /// See [TransitionCache#after].
  int after(int place, int number, int given) {
    return place < nodes ? cache.after(place, number, given) : afterLink(place, number, given);
  }

  private int afterLink(int place, int number, int given) {
    long pair = PairTable.pair(number, given);
    int known = extended.get(pair);
    if (known == PairTable.ABSENT) { // so is an empty link, which is found at once
      known = cache.after(place, number, given);
      extended.put(pair, known);
    }
    return known;
  }
}
