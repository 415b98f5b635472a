package tern.checker.engine;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What a node can do in one situation, all in numbers. One turn stands behind the other, so that
/// memory is read in its order: the kind of cost or [Move#FREE], the event, the node's value after
/// it, whether it is local, its strand, which strands it is known to commute with, how many numbers
/// its effects are, and then these: a place of the vector and the number of what it is given, for
/// each.
///
/// @param failure what went wrong so badly that nothing happens any more
/// @param owed the turns that are owed
/// @param others those that are not
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
record PackedMoves(@Nullable String failure, int[] owed, int[] others) {
  static final int COST = 0;
  static final int EVENT = 1;
  static final int NEXT = 2;
  static final int LOCAL = 3;
  static final int CLASS = 4;
  private static final int DECIDED = 5;
  private static final int COMMUTING = 7;
  private static final int LENGTH = 9;
  private static final int EFFECTS = 10;

  /// A turn by the place where it begins.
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

    /// Whether it does the same as another one, but for the node's value after it.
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

    /// Notes whether it commutes with a strand.
    void decide(int transitionClass, boolean commutes) {
      int word = at + (transitionClass < Integer.SIZE ? 1 : 0);
      int bit = 1 << transitionClass; // of its word
      packed[word + COMMUTING] |= commutes ? bit : 0;
      packed[word + DECIDED] |= bit;
    }

    /// Whether both have an effect on one place.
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

  /// The numbers of a turn.
  static IntStream pack(
      int cost, int event, int next, boolean local, int transitionClass, int[] effects) {
    return IntStream.concat(
        IntStream.of(cost, event, next, local ? 1 : 0, transitionClass, 0, 0, 0, 0, effects.length),
        IntStream.of(effects));
  }

  static boolean isLocal(int[] packed, int offset) {
    return packed[offset + LOCAL] != 0;
  }

  /// Where the effects of a turn begin.
  static int effects(int offset) {
    return offset + EFFECTS;
  }

  /// Where the effects of a turn end, and the next turn begins.
  static int end(int[] packed, int offset) {
    return effects(offset) + packed[offset + LENGTH];
  }

  // What a turn commutes with: any thread may note it. A note that another thread does not see, or
  // of which it sees the half, says that it is not known to.

  /// The strands of which it is known whether a turn commutes with them, as bits.
  static long decided(int[] packed, int offset) {
    return PairTable.pair(packed[offset + DECIDED], packed[offset + DECIDED + 1]);
  }

  /// Those that it commutes with.
  static long commuting(int[] packed, int offset) {
    return PairTable.pair(packed[offset + COMMUTING], packed[offset + COMMUTING + 1]);
  }

  /// The turn with a number in one of its fields, or null if there is none or more than one.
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

  /// The turn with this event, or null if there is none or more than one.
  @Nullable PackedMove ofEvent(int event) {
    return only(EVENT, event);
  }

  /// The turn of this strand, or null if there is none or more than one.
  @Nullable PackedMove ofClass(int transitionClass) {
    return only(CLASS, transitionClass);
  }

  /// How many there are.
  int count() {
    return count(owed, 0) + count(others, 0);
  }

  /// How many of them are local.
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

  /// What they take of the heap.
  long bytes() {
    return Layout.object(3 * Layout.REFERENCE)
        + Layout.array(owed.length, Integer.BYTES)
        + Layout.array(others.length, Integer.BYTES);
  }
}
