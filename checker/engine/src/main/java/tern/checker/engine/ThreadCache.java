package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;

/// One thread's cache of recent [TransitionCache] lookups, which avoids most accesses to the large
/// shared tables. Not thread-safe.
final class ThreadCache {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final int nodes;
  private final List<ResultCache<PackedMoves>> receipts = new ArrayList<>();
  private final PairCache extended;

  ThreadCache(TransitionCache<?, ?, ?, ?> cache) {
    this.cache = cache;
    this.nodes = cache.nodeCount();
    this.extended = new PairCache(cache.tree);
    cache.links().forEach(unused -> receipts.add(new ResultCache<>(cache.tree)));
  }

  /// Returns the transitions that a channel's receiver can take when it receives a given message.
  /// This is a cached form of [TransitionCache#receive].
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

  /// Applies one effect of a transition, such as sending a message, to a node or channel. Returns
  /// the id of the new local state or channel contents. This is a cached form of
  /// [TransitionCache#after].
  int after(int place, int number, int given) {
    return place < nodes ? cache.after(place, number, given) : afterLink(place, number, given);
  }

  private int afterLink(int place, int number, int given) {
    long pair = PairTable.pair(number, given);
    int known = extended.get(pair);
    if (known == PairTable.ABSENT) { // also the id of an empty channel, which is cheap to look up
      known = cache.after(place, number, given);
      extended.put(pair, known);
    }
    return known;
  }
}
