package tern.checker.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.store.ObjectSizes;
import tern.checker.engine.store.PairTable;

/// The moves that a node can take from one local state for one [Trigger]. They are packed into int
/// arrays, so that they can be read sequentially. Each move consists of:
///
/// - the index of the budget counter that it decrements, or [Move#FREE];
/// - the ids of its event and of the node's next value;
/// - whether it is local, meaning that it only changes its node, sends messages and uses budget;
/// - its class in [TransitionClasses], and two bit sets that cache which classes it commutes with;
/// - the length of its effects, then the effects. Each effect is an index into the state vector,
///   and the id of a notification or of a channel's change.
///
/// @param failure the name of the node's fatal failure, or null
/// @param thrown what the protocol threw instead of returning its moves, or null
/// @param owed the weakly fair moves
/// @param others the optional moves
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record PackedMoves(@Nullable String failure, @Nullable Thrown thrown, int[] owed, int[] others) {
  static final PackedMoves NONE = new PackedMoves(null, null, new int[0], new int[0]);

  static final int COST = 0;
  static final int EVENT = 1;
  static final int NEXT = 2;
  static final int LOCAL = 3;
  static final int CLASS = 4;
  private static final int DECIDED = 5;
  private static final int COMMUTING = 7;
  private static final int LENGTH = 9;
  private static final int EFFECTS = 10;

  /// One move, identified by its offset `at` in a packed array.
  record PackedMove(int[] packed, int at) {
    int next() {
      return packed[at + NEXT];
    }

    int event() {
      return packed[at + EVENT];
    }

    boolean local() {
      return isLocal(packed, at);
    }

    /// Whether this move is equivalent to `other`, apart from the event and the node's next local
    /// state. Both must use the same budget counter and have the same effects, and either both or
    /// neither must be local.
    boolean doesTheSame(PackedMove other) {
      return packed[at + COST] == other.packed[other.at + COST]
          && local() == other.local()
          && Arrays.equals(
              packed,
              effects(at),
              end(packed, at),
              other.packed,
              effects(other.at),
              end(other.packed, other.at));
    }

    /// Records whether this move commutes with the moves of a class; see [TransitionClasses].
    void decide(int transitionClass, boolean commutes) {
      int word = at + (transitionClass < Integer.SIZE ? 1 : 0);
      int bit = 1 << transitionClass; // the shift wraps at 32 bits
      packed[word + COMMUTING] |= commutes ? bit : 0;
      packed[word + DECIDED] |= bit;
    }

    /// Whether both moves have an effect on the same node or channel.
    boolean meets(PackedMove other) {
      for (int effect = effects(at); effect < end(packed, at); effect += 2) {
        if (other.hasEffectOn(packed[effect])) {
          return true;
        }
      }
      return false;
    }

    private boolean hasEffectOn(int place) {
      for (int effect = effects(at); effect < end(packed, at); effect += 2) {
        if (packed[effect] == place) {
          return true;
        }
      }
      return false;
    }
  }

  /// Returns the ints with which a move begins. Two more follow for each of its effects.
  static int[] head(
      int cost, int event, int next, boolean local, int transitionClass, int effects) {
    return new int[] {cost, event, next, local ? 1 : 0, transitionClass, 0, 0, 0, 0, 2 * effects};
  }

  static boolean isLocal(int[] packed, int offset) {
    return packed[offset + LOCAL] != 0;
  }

  /// Returns the offset at which a move's effects begin.
  static int effects(int offset) {
    return offset + EFFECTS;
  }

  /// Returns the offset at which a move's effects end and the next move begins.
  static int end(int[] packed, int offset) {
    return effects(offset) + packed[offset + LENGTH];
  }

  // Any thread may write the commutation bits without locking. A write that another thread misses,
  // or sees only in part, reads as "not known to commute", which is safe.

  /// Returns the transition classes for which it has been decided whether they commute with the
  /// move at `offset`, as a bit set; see [TransitionClasses].
  static long decided(int[] packed, int offset) {
    return PairTable.pair(packed[offset + DECIDED], packed[offset + DECIDED + 1]);
  }

  /// Returns a bit set of the [TransitionClasses] that are known to commute with the move at
  /// `offset`.
  static long commuting(int[] packed, int offset) {
    return PairTable.pair(packed[offset + COMMUTING], packed[offset + COMMUTING + 1]);
  }

  /// Returns the only move whose packed field at offset `field` equals `number`. Returns null if
  /// there is no such move, or more than one.
  private @Nullable PackedMove only(int field, int number) {
    PackedMove only = null;
    for (int[] packed : new int[][] {owed, others}) {
      for (int offset = 0; offset < packed.length; offset = end(packed, offset)) {
        if (packed[offset + field] == number) {
          if (only != null) {
            return null;
          }
          only = new PackedMove(packed, offset);
        }
      }
    }
    return only;
  }

  /// Returns the move whose event has the id `event`, or null unless there is exactly one such
  /// move.
  @Nullable PackedMove ofEvent(int event) {
    return only(EVENT, event);
  }

  /// Returns the only move of this transition class, or null if there is none or more than one.
  @Nullable PackedMove ofClass(int transitionClass) {
    return only(CLASS, transitionClass);
  }

  /// Whether the protocol has returned no move, and has not thrown.
  boolean isEmpty() {
    return owed.length == 0 && others.length == 0 && thrown == null;
  }

  /// Returns the number of moves.
  int count() {
    return count(owed, 0) + count(others, 0);
  }

  /// Returns the number of local moves. A move is local if it does no more than change its own
  /// node, send messages and use budget.
  int locals() {
    return count(owed, 1) + count(others, 1);
  }

  private static int count(int[] packed, int leastLocal) {
    int count = 0;
    for (int offset = 0; offset < packed.length; offset = end(packed, offset)) {
      count += packed[offset + LOCAL] >= leastLocal ? 1 : 0;
    }
    return count;
  }

  /// Returns the heap usage of these moves in bytes.
  long bytes() {
    return ObjectSizes.object(3 * ObjectSizes.REFERENCE)
        + ObjectSizes.array(owed.length, Integer.BYTES)
        + ObjectSizes.array(others.length, Integer.BYTES);
  }
}
