package tern.checker.engine;

import tern.checker.engine.PackedMoves.PackedMove;

/// Decides whether two moves of the same node commute: each has the same effects after the other,
/// and both orders lead to the same node value. The answer is computed once the moves of both
/// intermediate values are cached, and is stored in the [PackedMoves].
final class Commuting {
  private Commuting() {}

  /// Returns the subset of `classes` whose moves are known to commute with a given local move of
  /// the same node. `classes` is a bit set of [TransitionClasses] that receive no message.
  ///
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

  /// Whether receiving the message offers as many local moves `later` as `now`, and exactly one
  /// with this event `now`. If that holds for every move and each still exists later, then no new
  /// move has appeared. True if no message is received.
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
