package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// The cause of a group of moves: either a node acts spontaneously, or it receives a particular
/// message. An [Expander] reuses one mutable instance as it enumerates a state's moves. Not
/// thread-safe.
final class Trigger {
  /// The value of `link` for a spontaneous move, which receives no message.
  static final int NO_LINK = -1;

  private final TransitionCache<?, ?, ?, ?> cache;

  /// The index of the node that moves.
  int node;

  /// The id of the node's local state.
  int value;

  /// The channel that the message comes from, or [#NO_LINK].
  int link;

  /// The id of the message and its position in the channel; see [LinkContents.Inbox].
  int offer;

  Trigger(TransitionCache<?, ?, ?, ?> cache) {
    this.cache = cache;
  }

  boolean hasMessage() {
    return link != NO_LINK;
  }

  /// Returns the state-vector index of the channel from which the node receives a message.
  int place() {
    return cache.nodeCount() + link;
  }

  /// Returns the moves that this trigger enables, or null if they are not cached yet. `valueId` is
  /// the id of the node value to start from.
  @Nullable PackedMoves cachedMoves(int valueId) {
    return cached(link, offer, valueId);
  }

  /// Like [#cachedMoves], but for the trigger of one of the node's [TransitionClasses].
  @Nullable PackedMoves cachedMovesOfClass(int transitionClass, int valueId) {
    var classes = cache.classes;
    return cached(classes.link(transitionClass), classes.offer(transitionClass), valueId);
  }

  private @Nullable PackedMoves cached(int link, int offer, int valueId) {
    return link == NO_LINK
        ? cache.knownMoves(node, valueId)
        : cache.knownReceipt(link, valueId, offer);
  }
}
