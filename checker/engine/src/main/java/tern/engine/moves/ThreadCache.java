package tern.engine.moves;

import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.LinkContents.Inbox;
import tern.engine.store.PairCache;
import tern.engine.store.PairTable;
import tern.engine.store.ResultCache;
import tern.engine.store.SlowPath;

/// One thread's cache of recent [TransitionCache] lookups, which avoids most accesses to the large
/// shared tables. Not thread-safe.
final class ThreadCache {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final int nodes;
  private final ResultCache<PackedMoves>[] receipts;
  private final PairCache linkEffects;

  /// The recent results of [#inbox] for each channel, or null for a FIFO channel from one sender.
  private final @Nullable ResultCache<Inbox>[] inboxes;

  @SuppressWarnings("unchecked") // the arrays are private
  ThreadCache(TransitionCache<?, ?, ?, ?> cache) {
    this.cache = cache;
    this.nodes = cache.nodeCount();
    this.linkEffects = new PairCache(cache.tree);
    var links = cache.links();
    this.receipts = (ResultCache<PackedMoves>[]) new ResultCache<?>[links.size()];
    this.inboxes = (ResultCache<Inbox>[]) new ResultCache<?>[links.size()];
    for (int link = 0; link < links.size(); link++) {
      receipts[link] = new ResultCache<>(cache.tree);
      inboxes[link] = links.get(link).isQueue() ? null : new ResultCache<>(cache.tree);
    }
  }

  /// Returns the deliverable messages of a channel. It may omit those for which the receiver has no
  /// move, as is true of most messages that have stayed in a bag or set, and those that a [Round]
  /// skips.
  ///
  /// @param id the id of the receiver's value
  Inbox inbox(int link, int id, int content) {
    var recent = inboxes[link];
    if (recent == null) {
      return cache.inbox(link, content);
    }
    long pair = PairTable.pair(id, content);
    var known = recent.get(pair);
    if (known == null) {
      var round = cache.round;
      IntPredicate handled =
          deliverable ->
              (round == null || !round.skips(link, id, deliverable))
                  && !receive(link, id, deliverable).isEmpty();
      known = SlowPath.call(() -> cache.inbox(link, content).only(handled));
      recent.put(pair, known);
    }
    return known;
  }

  /// Returns the transitions that a channel's receiver can take when it receives a given message.
  /// This is a cached form of [TransitionCache#receive].
  PackedMoves receive(int link, int id, int deliverable) {
    var recent = receipts[link];
    long pair = PairTable.pair(id, deliverable);
    var known = recent.get(pair);
    if (known == null) {
      known = cache.receive(link, id, deliverable);
      recent.put(pair, known);
    }
    return known;
  }

  /// Applies one effect of a transition, such as sending a message, to a node or channel. Returns
  /// the id of the new local state or channel contents. This is a cached form of
  /// [TransitionCache#after].
  int after(int place, int id, int effect) {
    return place < nodes ? cache.after(place, id, effect) : afterLink(place, id, effect);
  }

  private int afterLink(int place, int id, int effect) {
    long pair = PairTable.pair(id, effect);
    int known = linkEffects.get(pair);
    if (known == PairTable.ABSENT) { // also the id of an empty channel, which is cheap to look up
      known = cache.after(place, id, effect);
      linkEffects.put(pair, known);
    }
    return known;
  }
}
