package tern.checker.engine;

import tern.checker.engine.PackedMoves.PackedMove;

/// Which steps of one node can be taken in either order: each does the same after the other, and
/// the node's value is the same after both. That is found out as soon as it is known what can be
/// done after both, and noted at the turns.
final class Commuting {
  private Commuting() {}

  /// Those of some strands, all of them of events of a node on its own, whose steps are known to
  /// commute with a local step of the same node.
  ///
  /// @param at where the turn of that step begins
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

  /// Whether a message has as many local turns later as now, and one of this event: if that goes
  /// for all of its turns, and each is there later, no others are.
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
