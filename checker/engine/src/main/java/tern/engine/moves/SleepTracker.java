package tern.engine.moves;

/// Decides which steps of the current state to skip, and computes the steps to skip (the sleep set)
/// in each successor; see [SleepSets]. Not thread-safe.
///
/// A step enters a successor's sleep set only if it is independent of the step to that successor.
/// Call a step local if it only changes its own node, sends from that node and uses budget. Two
/// steps are independent in these cases:
///
/// - they are local steps of different nodes, and either could be taken first;
/// - they are local steps of the same node that commute, and they do not both receive from FIFO
///   channels with one sender;
/// - one is not local, the other is a local step of another node, and they touch no common node or
///   channel.
final class SleepTracker {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final TransitionClasses classes;
  private final ThreadCache threadCache;

  /// A scratch [Trigger] that describes the delivery of a channel's first message. It is used to
  /// test whether that delivery commutes with the current move.
  private final Trigger delivery;

  /// The steps to skip in the current state (its sleep set), as a bit set of [TransitionClasses].
  private long sleepSet;

  /// A bit set of the [TransitionClasses] whose steps have already been taken or skipped in the
  /// current state.
  private long done;

  /// For each transition class, a bit set of the nodes and channels that its steps from the current
  /// state read or change. An entry is valid only if its transition class is in the bit set `done`.
  private final long[] placesByClass = new long[Long.SIZE];

  SleepTracker(TransitionCache<?, ?, ?, ?> cache, ThreadCache threadCache) {
    this.cache = cache;
    this.classes = cache.classes;
    this.threadCache = threadCache;
    this.delivery = new Trigger(cache);
  }

  /// Prepares for the steps of the next state to be expanded. `sleepSet` is that state's sleep set:
  /// the steps to skip.
  void begin(long sleepSet) {
    this.sleepSet = sleepSet;
    done = 0;
  }

  /// Whether the move at `offset` is to be skipped, because it is in the current state's sleep set.
  boolean skips(int[] packed, int offset) {
    return (sleepSet >>> packed[offset + PackedMoves.CLASS] & 1) != 0;
  }

  /// Records that the exploration has taken or skipped a move from the current state. The move may
  /// then be added to the sleep sets of the successors that are computed after it. The move is at
  /// `offset` in `packed`.
  void markDone(Trigger trigger, int[] packed, int offset) {
    int transitionClass = packed[offset + PackedMoves.CLASS];
    if (transitionClass != TransitionClasses.NONE) {
      boolean first = (done >>> transitionClass & 1) == 0;
      placesByClass[transitionClass] =
          placesOfMove(trigger, packed, offset) | (first ? 0 : placesByClass[transitionClass]);
      done |= 1L << transitionClass;
    }
  }

  /// Returns the nodes and channels that a move reads or changes, as a bit set of vector indices.
  /// Indices that differ by 64 share a bit, which only makes fewer steps independent.
  private static long placesOfMove(Trigger trigger, int[] packed, int offset) {
    long places = 1L << trigger.node;
    if (trigger.hasMessage()) {
      places |= 1L << trigger.place();
    }
    int end = PackedMoves.end(packed, offset);
    for (int effect = PackedMoves.effects(offset);
        effect < end;
        effect += PackedMoves.EFFECT_SIZE) {
      places |= 1L << packed[effect + PackedMoves.EFFECT_PLACE];
    }
    return places;
  }

  /// Returns the sleep set of the state that a move leads to.
  ///
  /// @param cells the state vector before the move
  long after(int[] cells, Trigger trigger, int[] packed, int offset) {
    return PackedMoves.isLocal(packed, offset)
        ? afterLocal(cells, trigger, packed, offset)
        : independentOf(placesOfMove(trigger, packed, offset));
  }

  /// Returns the transition classes that are independent of a move, as a bit set. A class qualifies
  /// if its steps have already been taken or skipped in the current state, and use no node or
  /// channel that the move uses.
  ///
  /// @param touched the nodes and channels that the move reads or changes, as a bit set
  private long independentOf(long touched) {
    long asleep = 0;
    for (long rest = done; rest != 0; rest &= rest - 1) {
      int transitionClass = Long.numberOfTrailingZeros(rest);
      asleep |= (placesByClass[transitionClass] & touched) == 0 ? 1L << transitionClass : 0;
    }
    return asleep;
  }

  /// Returns the sleep set of the state that a local move leads to.
  private long afterLocal(int[] cells, Trigger trigger, int[] packed, int offset) {
    long candidates = sleepSet | done;
    long ofSameNode = candidates & classes.ofNode(trigger.node);
    long asleep = candidates & ~ofSameNode;
    if (ofSameNode == 0) {
      return asleep;
    }
    long links = ofSameNode & classes.queueClasses();
    if (links != 0 && !trigger.hasMessage()) {
      asleep |= commutingLinks(links, cells, trigger, packed[offset + PackedMoves.CLASS]);
    }
    return asleep | Commutation.among(ofSameNode & ~links, trigger, packed, offset);
  }

  /// Returns the channels whose next delivery commutes with a given move of their receiver, as a
  /// bit set. The given move receives no message. A channel qualifies if that move commutes with
  /// every local move that handles the channel's first message.
  ///
  /// @param links the channels to test, as a bit set; the result is a subset of it
  /// @param transitionClass the transition class of the given move
  private long commutingLinks(long links, int[] cells, Trigger trigger, int transitionClass) {
    if (transitionClass == TransitionClasses.NONE) {
      return 0;
    }
    long commuting = 0;
    for (long rest = links; rest != 0; rest &= rest - 1) {
      int link = Long.numberOfTrailingZeros(rest);
      boolean commutes = !cache.skips(link) && commutes(link, cells, trigger, transitionClass);
      commuting |= commutes ? 1L << link : 0;
    }
    return commuting;
  }

  private boolean commutes(int link, int[] cells, Trigger trigger, int transitionClass) {
    int firstMessage = cache.inbox(link, cells[cache.linkPlace(link)]).deliverables()[0];
    delivery.setReceipt(trigger.node, trigger.value, link, firstMessage);
    var receipts = threadCache.receive(link, delivery.value, delivery.deliverable);
    return allCommute(receipts.fair(), transitionClass)
        && allCommute(receipts.optional(), transitionClass);
  }

  private boolean allCommute(int[] receipts, int transitionClass) {
    for (int offset = 0; offset < receipts.length; offset = PackedMoves.end(receipts, offset)) {
      if (PackedMoves.isLocal(receipts, offset)
          && Commutation.among(1L << transitionClass, delivery, receipts, offset) == 0) {
        return false;
      }
    }
    return true;
  }
}
