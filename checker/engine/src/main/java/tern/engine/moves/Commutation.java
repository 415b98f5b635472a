package tern.engine.moves;

import org.jspecify.annotations.Nullable;
import tern.engine.moves.PackedMoves.PackedMove;

/// Decides whether two moves of the same node commute. They commute if both orders give the same
/// effects and the same final local state.
///
/// To decide this, the class must know which moves are enabled after each of the two. It postpones
/// the decision until the exploration has computed and cached those moves. The result is stored in
/// the [PackedMoves].
final class Commutation {
  private Commutation() {}

  /// Returns the subset of `classes` whose moves are known to commute with a given move. The given
  /// move must be local: it only changes its own node, sends messages and uses budget.
  ///
  /// @param classes a bit set of [TransitionClasses]. Each must belong to the same node, and stand
  ///   for one event or one message rather than a whole channel.
  /// @param at the index in `packed` at which the given move begins
  static long among(long classes, Trigger trigger, int[] packed, int at) {
    for (long rest = classes & ~PackedMoves.decided(packed, at); rest != 0; rest &= rest - 1) {
      decide(Long.numberOfTrailingZeros(rest), trigger, new PackedMove(packed, at));
    }
    return classes & PackedMoves.commuting(packed, at);
  }

  /// Records whether `move` commutes with the node's move of a transition class, provided that the
  /// moves after both are cached.
  private static void decide(int transitionClass, Trigger trigger, PackedMove move) {
    var movesBefore = trigger.cachedMoves(trigger.value);
    var classMovesBefore = trigger.cachedMovesOfClass(transitionClass, trigger.value);
    if (movesBefore == null || classMovesBefore == null) {
      return;
    }
    var other = classMovesBefore.ofClass(transitionClass);
    if (other == null) {
      move.decide(transitionClass, /* commutes= */ false);
      return;
    }
    var movesAfterOther = trigger.cachedMoves(other.next());
    var classMovesAfterMove = trigger.cachedMovesOfClass(transitionClass, move.next());
    if (movesAfterOther != null && classMovesAfterMove != null) {
      boolean commutes =
          !move.sharesPlaceWith(other)
              && isOfferedTheSame(trigger, movesBefore, movesAfterOther, move.event())
              && haveSameResult(
                  move,
                  other,
                  movesAfterOther.ofEvent(move.event()),
                  classMovesAfterMove.ofClass(transitionClass));
      move.decide(transitionClass, commutes);
    }
  }

  /// Checks that a node gains no new way to handle a message by taking another move first. Always
  /// true if `trigger` has no message.
  ///
  /// The check is partial: it tests only that `now` and `later` have equally many local moves, and
  /// that `now` has exactly one move with `event`. That rules out a new move in `later`, provided
  /// that every move of `now` passes this check and also exists in `later`.
  ///
  /// @param now the moves that handle the message before the node takes the other move
  /// @param later the moves that handle the message afterwards
  private static boolean isOfferedTheSame(
      Trigger trigger, PackedMoves now, PackedMoves later, int event) {
    return !trigger.hasMessage()
        || (now.localCount() == later.localCount() && now.ofEvent(event) != null);
  }

  /// Whether the sequences `move, otherSecond` and `other, moveSecond` both exist, and have the
  /// same effects and the same final value.
  private static boolean haveSameResult(
      PackedMove move,
      PackedMove other,
      @Nullable PackedMove moveSecond,
      @Nullable PackedMove otherSecond) {
    return moveSecond != null
        && otherSecond != null
        && moveSecond.doesTheSame(move)
        && otherSecond.doesTheSame(other)
        && moveSecond.next() == otherSecond.next();
  }
}
