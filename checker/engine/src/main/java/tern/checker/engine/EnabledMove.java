package tern.checker.engine;

import tern.checker.engine.Subject.Choice;

/// A step that is enabled in a [Walker]'s current state.
///
/// @param name the id of its event's name
/// @param listed its position among the enabled steps, in the order in which the system lists them
/// @param packed the [PackedMoves] array that holds its move, at `offset`
/// @param link the channel from which it receives a message, or [Trigger#NO_LINK]
/// @param sender the sender of that message, or [Choice#NO_SENDER]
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

  /// Whether this step has an [Effect.Tell], in a system with the given number of nodes.
  boolean tellsAnyOf(int nodes) {
    int end = PackedMoves.end(packed, offset);
    for (int at = PackedMoves.effects(offset); at < end; at += PackedMoves.EFFECT_SIZE) {
      if (packed[at + PackedMoves.EFFECT_PLACE] < nodes) {
        return true;
      }
    }
    return false;
  }

  /// Whether this step is seen to leave the state `cells` unchanged, without applying any effect.
  boolean stutters(int nodes, int[] cells) {
    return packed[offset + PackedMoves.NEXT] == cells[choice.node()]
        && (link == Trigger.NO_LINK || rest == cells[nodes + link])
        && choice.cost() == Move.FREE
        && PackedMoves.effects(offset) == PackedMoves.end(packed, offset);
  }

  /// Returns the state vector that this step leads to from `cells`.
  int[] next(TransitionCache<?, ?, ?, ?> cache, int[] cells) {
    int[] next = cells.clone();
    if (choice.cost() != Move.FREE) {
      int budgetPlace = next.length - 1;
      next[budgetPlace] = cache.pay(next[budgetPlace], choice.cost());
    }
    next[choice.node()] = packed[offset + PackedMoves.NEXT];
    if (link != Trigger.NO_LINK) {
      next[cache.nodeCount() + link] = rest;
    }
    int end = PackedMoves.end(packed, offset);
    for (int at = PackedMoves.effects(offset); at < end; at += PackedMoves.EFFECT_SIZE) {
      int place = packed[at + PackedMoves.EFFECT_PLACE];
      next[place] = cache.after(place, next[place], packed[at + PackedMoves.EFFECT_ID]);
    }
    return next;
  }
}
