package tern.checker.engine;

/// Applies the current state's sleep set, and computes the sleep sets of its successors; see
/// [SleepSets]. Not thread-safe.
///
/// A step is local if it only changes its own node, sends from that node and uses budget. These
/// steps are independent:
///
/// - local steps of two different nodes, provided that either could be taken first;
/// - a spontaneous step and another local step of the same node, if they commute and neither
///   receives from a channel that skips;
/// - a step that is not local and a local step of another node, if they touch no common node or
///   channel.
final class SleepTracker {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final TransitionClasses classes;
  private final ThreadCache threadCache;

  /// A reusable [Trigger], for testing whether the current move commutes with receiving the first
  /// message of a channel.
  private final Trigger other;

  /// The steps to skip in the current state (its sleep set), as a bit set of [TransitionClasses].
  private long asleep;

  /// A bit set of the [TransitionClasses] whose steps have already been taken or skipped in the
  /// current state.
  private long done;

  /// For each class in `done`, the nodes and channels that its steps touch, as a bit set.
  private final long[] places = new long[Long.SIZE];

  SleepTracker(TransitionCache<?, ?, ?, ?> cache, ThreadCache threadCache) {
    this.cache = cache;
    this.classes = cache.classes;
    this.threadCache = threadCache;
    this.other = new Trigger(cache);
  }

  /// Starts on a new state with the given sleep set.
  void begin(long asleep) {
    this.asleep = asleep;
    done = 0;
  }

  /// Whether the move at `offset` is to be skipped, because it is in the current state's sleep set.
  boolean has(int[] packed, int offset) {
    return (asleep >>> packed[offset + PackedMoves.CLASS] & 1) != 0;
  }

  /// Records that the move at `offset` was taken or skipped.
  void note(Trigger trigger, int[] packed, int offset) {
    int transitionClass = packed[offset + PackedMoves.CLASS];
    if (transitionClass != TransitionClasses.NONE) {
      boolean first = (done >>> transitionClass & 1) == 0;
      places[transitionClass] =
          places(trigger, packed, offset) | (first ? 0 : places[transitionClass]);
      done |= 1L << transitionClass;
    }
  }

  /// Returns the nodes and channels that a move reads or changes, as a bit set of vector indices.
  private static long places(Trigger trigger, int[] packed, int offset) {
    long places = 1L << trigger.node;
    if (trigger.hasMessage()) {
      places |= 1L << trigger.place();
    }
    int end = PackedMoves.end(packed, offset);
    for (int effect = PackedMoves.effects(offset); effect < end; effect += 2) {
      places |= 1L << packed[effect];
    }
    return places;
  }

  /// Returns the sleep set of the state that a move leads to.
  ///
  /// @param cells the state vector before the move
  long after(int[] cells, Trigger trigger, int[] packed, int offset) {
    return PackedMoves.isLocal(packed, offset)
        ? afterLocal(cells, trigger, packed, offset)
        : apart(places(trigger, packed, offset));
  }

  /// Finds the steps that are independent of a move. `touched` is a bit set of the nodes and
  /// channels that the move reads or changes. Returns the transition classes in `done` that use
  /// none of them.
  private long apart(long touched) {
    long next = 0;
    for (long rest = done; rest != 0; rest &= rest - 1) {
      int transitionClass = Long.numberOfTrailingZeros(rest);
      next |= (places[transitionClass] & touched) == 0 ? 1L << transitionClass : 0;
    }
    return next;
  }

  private long afterLocal(int[] cells, Trigger trigger, int[] packed, int offset) {
    long all = asleep | done;
    long mine = all & classes.of(trigger.node);
    long next = all & ~mine;
    if (mine == 0) {
      return next;
    }
    long links = mine & classes.links();
    if (links != 0 && !trigger.hasMessage()) {
      next |= commuting(links, cells, trigger, packed[offset + PackedMoves.CLASS]);
    }
    return next | Commuting.among(mine & ~links, trigger, packed, offset);
  }

  /// Finds the channels whose next delivery commutes with a given move of the receiver. That move
  /// receives no message, and belongs to `transitionClass`. A channel qualifies if every local move
  /// that handles its first message commutes with the given move.
  ///
  /// @param links the channels to test, as a bit set; the result is a subset of it
  private long commuting(long links, int[] cells, Trigger trigger, int transitionClass) {
    long commuting = 0;
    for (long rest = links;
        rest != 0 && transitionClass != TransitionClasses.NONE;
        rest &= rest - 1) {
      int link = Long.numberOfTrailingZeros(rest);
      boolean commutes = !cache.skips(link) && commutes(link, cells, trigger, transitionClass);
      commuting |= commutes ? 1L << link : 0;
    }
    return commuting;
  }

  private boolean commutes(int link, int[] cells, Trigger trigger, int transitionClass) {
    other.node = trigger.node;
    other.value = trigger.value;
    other.link = link;
    other.offer = cache.inbox(link, cells[other.place()]).offers()[0];
    var receipts = threadCache.receive(link, other.value, other.offer);
    return allCommute(receipts.owed(), transitionClass)
        && allCommute(receipts.others(), transitionClass);
  }

  private boolean allCommute(int[] receipts, int transitionClass) {
    for (int offset = 0; offset < receipts.length; offset = PackedMoves.end(receipts, offset)) {
      if (PackedMoves.isLocal(receipts, offset)
          && Commuting.among(1L << transitionClass, other, receipts, offset) == 0) {
        return false;
      }
    }
    return true;
  }
}
