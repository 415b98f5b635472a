package tern.checker.engine;

import tern.checker.engine.PackedMoves.PackedMove;

/// Decides whether two moves of the same node commute. They commute if their order changes neither
/// their effects nor the node's final value.
///
/// The decision needs the moves that are enabled after each of the two, so it is postponed until
/// those are cached. The result is stored in the [PackedMoves].
final class Commuting {
  private Commuting() {}

  /// Returns the subset of `classes` that is known to commute with one given move. The given move
  /// must be local: it only changes its own node, sends messages and uses budget.
  ///
  /// @param classes a bit set of [TransitionClasses], each for a move of the same node that
  ///   receives no message
  /// @param at the offset of the given move in `packed`
  static long among(long classes, Trigger trigger, int[] packed, int at) {
    for (long rest = classes & ~PackedMoves.decided(packed, at); rest != 0; rest &= rest - 1) {
      decide(Long.numberOfTrailingZeros(rest), trigger, new PackedMove(packed, at));
    }
    return classes & PackedMoves.commuting(packed, at);
  }

  private static void decide(int transitionClass, Trigger trigger, PackedMove move) {
    var now = trigger.known(trigger.value);
    var ownNow = trigger.knownOwn(trigger.value);
    var own = ownNow == null ? null : ownNow.ofClass(transitionClass);
    if (now == null || own == null) {
      return;
    }
    var later = trigger.known(own.next());
    var ownLater = trigger.knownOwn(move.next());
    if (later != null && ownLater != null) {
      boolean same = !move.meets(own) && isOfferedTheSame(trigger, now, later, move.event());
      move.decide(transitionClass, same && commute(move, own, later, ownLater));
    }
  }

  /// Checks that another move of the node does not add a new way to handle the trigger's message.
  /// True if the trigger has no message.
  ///
  /// `now` and `later` are the moves that handle the message before and after the other move. Both
  /// must have the same number of local moves, and `now` must have exactly one move with the given
  /// event. If this holds for every move, and every move still exists in `later`, then `later` has
  /// no new move.
  private static boolean isOfferedTheSame(
      Trigger trigger, PackedMoves now, PackedMoves later, int event) {
    return !trigger.hasMessage() || (now.locals() == later.locals() && now.ofEvent(event) != null);
  }

  private static boolean commute(
      PackedMove move, PackedMove own, PackedMoves later, PackedMoves ownLater) {
    var second = later.ofEvent(move.event());
    var ownSecond = ownLater.ofEvent(own.event());
    return second != null
        && ownSecond != null
        && second.doesTheSame(move)
        && ownSecond.doesTheSame(own)
        && second.next() == ownSecond.next();
  }
}
