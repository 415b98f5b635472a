package tern.engine.moves;

import org.jspecify.annotations.Nullable;

/// The cause of a group of moves: either a node acts spontaneously, or it receives a particular
/// message. An [Expander] reuses one mutable instance as it enumerates a state's moves. Not
/// thread-safe.
public final class Trigger {
  /// The value of `link` for a spontaneous move, which receives no message.
  public static final int NO_LINK = -1;

  private final TransitionCache<?, ?, ?, ?> cache;

  /// The index of the node that moves.
  int node;

  /// The id of the node's local state.
  int value;

  /// The channel that the message comes from, or [#NO_LINK].
  int link;

  /// The id of the message and its position in the channel; see [LinkContents.Inbox].
  int deliverable;

  Trigger(TransitionCache<?, ?, ?, ?> cache) {
    this.cache = cache;
  }

  /// Makes this the trigger of the moves that a node takes spontaneously.
  ///
  /// @param value the id of the node's local state
  void setSpontaneous(int node, int value) {
    this.node = node;
    this.value = value;
    this.link = NO_LINK;
  }

  /// Makes this the trigger of the moves in which a node receives a message.
  void setReceipt(int node, int value, int link, int deliverable) {
    this.node = node;
    this.value = value;
    this.link = link;
    this.deliverable = deliverable;
  }

  boolean hasMessage() {
    return link != NO_LINK;
  }

  /// Returns the state-vector index of the channel from which the node receives a message.
  int place() {
    return cache.linkPlace(link);
  }

  /// Returns the moves that this trigger enables, or null if they are not cached yet. `valueId` is
  /// the id of the node value to start from.
  @Nullable PackedMoves cachedMoves(int valueId) {
    return cached(link, deliverable, valueId);
  }

  /// Like [#cachedMoves], but for the trigger of one of the node's [TransitionClasses].
  @Nullable PackedMoves cachedMovesOfClass(int transitionClass, int valueId) {
    var classes = cache.classes;
    return cached(classes.linkOf(transitionClass), classes.deliverableOf(transitionClass), valueId);
  }

  private @Nullable PackedMoves cached(int link, int deliverable, int valueId) {
    return link == NO_LINK
        ? cache.knownMoves(node, valueId)
        : cache.knownReceipt(link, valueId, deliverable);
  }
}
