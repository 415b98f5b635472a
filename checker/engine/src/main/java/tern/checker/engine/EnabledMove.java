package tern.checker.engine;

import tern.checker.engine.Subject.Choice;

/// A step that is enabled in a [Walker]'s current state.
///
/// @param name the id of its event's name
/// @param listed its position among the enabled steps, in the order in which the system lists them
/// @param packed the [PackedMoves] array that holds its move, at `offset`
/// @param link the channel from which it receives a message, or [Trigger#NO_LINK]
/// @param sender the sender of that message, or -1
/// @param rest the id of the messages that remain in that channel
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record EnabledMove(
    Choice choice, int name, int listed, int[] packed, int offset, int link, int sender, int rest) {
  int event() {
    return packed[offset + PackedMoves.EVENT];
  }

  EnabledMove with(Choice other) {
    return new EnabledMove(other, name, listed, packed, offset, link, sender, rest);
  }

  /// Whether this step has an effect on a node, as opposed to a channel.
  boolean tells(int nodes) {
    for (int at = PackedMoves.effects(offset); at < PackedMoves.end(packed, offset); at += 2) {
      if (packed[at] < nodes) {
        return true;
      }
    }
    return false;
  }

  /// Returns the state vector that this step leads to from `cells`.
  int[] next(TransitionCache<?, ?, ?, ?> cache, int[] cells) {
    int[] next = cells.clone();
    if (choice.cost() != Move.FREE) {
      next[next.length - 1] = cache.pay(next[next.length - 1], choice.cost());
    }
    next[choice.node()] = packed[offset + PackedMoves.NEXT];
    if (link != Trigger.NO_LINK) {
      next[cache.nodeCount() + link] = rest;
    }
    for (int at = PackedMoves.effects(offset); at < PackedMoves.end(packed, offset); at += 2) {
      next[packed[at]] = cache.after(packed[at], next[packed[at]], packed[at + 1]);
    }
    return next;
  }
}
