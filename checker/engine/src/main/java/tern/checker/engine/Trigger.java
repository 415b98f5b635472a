package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// The cause of a group of moves: either a node acts spontaneously, or it receives a particular
/// message. An [Expander] reuses one mutable instance as it enumerates a state's moves. Not
/// thread-safe.
final class Trigger {
  /// The value of `link` for a spontaneous move, which receives no message.
  static final int NO_LINK = -1;

  private final TransitionCache<?, ?, ?, ?> cache;

  /// The index of the node that moves. The next field, `value`, is the id of that node's local
  /// state.
  int node;

  int value;

  /// The channel that the message comes from, or [#NO_LINK]. The next field, `offer`, is an id that
  /// encodes the message and its position in the channel.
  int link;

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

  /// Returns the moves that this trigger enables, or null if they are not cached yet. `number` is
  /// the id of the node value to start from.
  @Nullable PackedMoves known(int number) {
    return known(link, offer, number);
  }

  /// Like [#known], but for the trigger of one of the node's [TransitionClasses].
  @Nullable PackedMoves known(int transitionClass, int number) {
    var classes = cache.classes;
    return known(classes.link(transitionClass), classes.offer(transitionClass), number);
  }

  private @Nullable PackedMoves known(int link, int offer, int number) {
    return link == NO_LINK
        ? cache.knownMoves(node, number)
        : cache.knownReceipt(link, number, offer);
  }
}
