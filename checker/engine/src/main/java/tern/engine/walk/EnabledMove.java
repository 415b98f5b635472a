package tern.engine.walk;

import tern.checker.engine.Move;
import tern.engine.moves.PackedMoves;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.Trigger;
import tern.engine.system.Subject.Choice;

/// A step that is enabled in a [Walker]'s current state.
///
/// @param listed a number that sorts the enabled steps as the system lists them
/// @param rest the id of the messages that remain in the channel from which the step receives
record EnabledMove(Choice choice, CachedMove move, int listed, int rest) {
  int event() {
    return move.event;
  }

  /// Returns the id of the event's name.
  int name() {
    return move.name;
  }

  EnabledMove with(Choice other) {
    return new EnabledMove(other, move, listed, rest);
  }

  /// Whether this step has an `Effect.Tell`, in a system with the given number of nodes.
  boolean tellsAnyOf(int nodes) {
    int[] packed = move.packed();
    for (int at = PackedMoves.effects(0); at < packed.length; at += PackedMoves.EFFECT_SIZE) {
      if (packed[at + PackedMoves.EFFECT_PLACE] < nodes) {
        return true;
      }
    }
    return false;
  }

  /// Whether this step is seen to leave the state `cells` unchanged, without applying any effect.
  boolean stutters(int nodes, int[] cells) {
    int link = move.cause.link();
    return choice.cost() == Move.FREE
        && (link == Trigger.NO_LINK || rest == cells[nodes + link])
        && move.packed().length == PackedMoves.effects(0)
        && move.packed()[PackedMoves.NEXT] == cells[choice.node()];
  }

  /// Returns the state vector that this step leads to from `cells`.
  int[] next(TransitionCache<?, ?, ?, ?> cache, int[] cells) {
    int[] packed = move.packed();
    int[] next = cells.clone();
    if (choice.cost() != Move.FREE) {
      int budgetPlace = next.length - 1;
      next[budgetPlace] = cache.pay(next[budgetPlace], choice.cost());
    }
    next[choice.node()] = packed[PackedMoves.NEXT];
    if (move.cause.link() != Trigger.NO_LINK) {
      next[cache.linkPlace(move.cause.link())] = rest;
    }
    for (int at = PackedMoves.effects(0); at < packed.length; at += PackedMoves.EFFECT_SIZE) {
      int place = packed[at + PackedMoves.EFFECT_PLACE];
      next[place] = cache.after(place, next[place], packed[at + PackedMoves.EFFECT_ID]);
    }
    return next;
  }
}
