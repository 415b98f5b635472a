package tern.engine.moves;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.store.ObjectSizes;
import tern.engine.store.PairTable;
import tern.engine.system.Thrown;

/// The moves that a node can take from one local state for one [Trigger]. They are packed into int
/// arrays, so that they can be read sequentially. Each move consists of:
///
/// - the index of the budget counter that it decrements, or [Move#FREE];
/// - the ids of its event and of the node's next value;
/// - whether it is local, meaning that it only changes its node, sends messages and uses budget;
/// - its class in [TransitionClasses], and two bit sets that cache which classes it commutes with;
/// - the length of its effects, then the effects. Each effect is an index into the state vector,
///   and the id of a note or of a channel's change.
///
/// @param failure the name of the node's fatal failure, or null
/// @param thrown what the protocol threw instead of returning its moves, or null
/// @param fair the weakly fair moves
/// @param optional the optional moves
@SuppressWarnings("ArrayRecordComponent")
public // instances are never compared
record PackedMoves(@Nullable String failure, @Nullable Thrown thrown, int[] fair, int[] optional) {
  static final PackedMoves NONE =
      new PackedMoves(/* failure= */ null, /* thrown= */ null, new int[0], new int[0]);

  // The offsets of a move's fields. Each of the two bit sets takes two ints.
  static final int COST = 0;
  static final int EVENT = 1;
  public static final int NEXT = 2;
  static final int LOCAL = 3;
  static final int CLASS = 4;
  private static final int DECIDED = 5;
  private static final int COMMUTING = 7;
  private static final int EFFECTS_LENGTH = 9;
  private static final int EFFECTS = 10;

  // The offsets of the two ints of a bit set.
  private static final int HIGH_HALF = 0;
  private static final int LOW_HALF = 1;

  // The offsets of an effect's fields, and their number.
  public static final int EFFECT_PLACE = 0;
  public static final int EFFECT_ID = 1;
  public static final int EFFECT_SIZE = 2;

  /// One move, identified by its offset `at` in a packed array.
  public record PackedMove(int[] packed, int at) {
    int next() {
      return packed[at + NEXT];
    }

    public int event() {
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
      int half = transitionClass < Integer.SIZE ? LOW_HALF : HIGH_HALF;
      int bit = 1 << transitionClass; // the shift wraps at 32 bits
      packed[at + COMMUTING + half] |= commutes ? bit : 0;
      packed[at + DECIDED + half] |= bit;
    }

    /// Whether both moves have an effect on the same node or channel.
    boolean sharesPlaceWith(PackedMove other) {
      for (int effect = effects(at); effect < end(packed, at); effect += EFFECT_SIZE) {
        if (other.hasEffectOn(packed[effect + EFFECT_PLACE])) {
          return true;
        }
      }
      return false;
    }

    private boolean hasEffectOn(int place) {
      for (int effect = effects(at); effect < end(packed, at); effect += EFFECT_SIZE) {
        if (packed[effect + EFFECT_PLACE] == place) {
          return true;
        }
      }
      return false;
    }
  }

  /// Returns the result for a call of the protocol that has thrown.
  static PackedMoves ofException(@Nullable String failure, Thrown thrown) {
    return new PackedMoves(failure, thrown, new int[0], new int[0]);
  }

  /// Returns the fields that precede a move's effects.
  static int[] head(Move<?, ?, ?> move, int event, int next, boolean local, int transitionClass) {
    var head = new int[EFFECTS];
    head[COST] = move.cost();
    head[EVENT] = event;
    head[NEXT] = next;
    head[LOCAL] = local ? 1 : 0;
    head[CLASS] = transitionClass;
    head[EFFECTS_LENGTH] = EFFECT_SIZE * move.effects().size();
    return head;
  }

  static boolean isLocal(int[] packed, int offset) {
    return packed[offset + LOCAL] != 0;
  }

  /// Returns the offset at which a move's effects begin.
  public static int effects(int offset) {
    return offset + EFFECTS;
  }

  /// Returns the offset at which a move's effects end and the next move begins.
  static int end(int[] packed, int offset) {
    return effects(offset) + packed[offset + EFFECTS_LENGTH];
  }

  // Any thread may write the commutation bits without locking. A write that another thread misses,
  // or sees only in part, reads as "not known to commute", which is safe.

  /// Returns the transition classes for which it has been decided whether they commute with the
  /// move at `offset`, as a bit set; see [TransitionClasses].
  static long decided(int[] packed, int offset) {
    return bitSetAt(packed, offset + DECIDED);
  }

  /// Returns a bit set of the [TransitionClasses] that are known to commute with the move at
  /// `offset`.
  static long commuting(int[] packed, int offset) {
    return bitSetAt(packed, offset + COMMUTING);
  }

  private static long bitSetAt(int[] packed, int index) {
    return PairTable.pair(packed[index + HIGH_HALF], packed[index + LOW_HALF]);
  }

  /// Returns the only move whose packed field at offset `field` equals `number`. Returns null if
  /// there is no such move, or more than one.
  private @Nullable PackedMove only(int field, int number) {
    PackedMove only = null;
    for (int[] packed : new int[][] {fair, optional}) {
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
    return fair.length == 0 && optional.length == 0 && thrown == null;
  }

  /// Returns the number of moves.
  int count() {
    return count(fair) + count(optional);
  }

  /// Returns the number of local moves. A move is local if it does no more than change its own
  /// node, send messages and use budget.
  int localCount() {
    return localCount(fair) + localCount(optional);
  }

  private static int count(int[] packed) {
    int count = 0;
    for (int offset = 0; offset < packed.length; offset = end(packed, offset)) {
      count++;
    }
    return count;
  }

  private static int localCount(int[] packed) {
    int count = 0;
    for (int offset = 0; offset < packed.length; offset = end(packed, offset)) {
      count += isLocal(packed, offset) ? 1 : 0;
    }
    return count;
  }

  /// Returns the heap usage of these moves in bytes.
  long bytes() {
    return ObjectSizes.object(3 * ObjectSizes.REFERENCE)
        + ObjectSizes.array(fair.length, Integer.BYTES)
        + ObjectSizes.array(optional.length, Integer.BYTES);
  }
}
