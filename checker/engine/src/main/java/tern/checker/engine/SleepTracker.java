package tern.checker.engine;

/// What is left out of one state after the other, see [SleepSets]; for one thread.
///
/// A step is local if it does nothing but change its node, send from there, and pay. Local steps of
/// two nodes don't depend on each other, as long as each could be taken first; what a node does on
/// its own does not depend on its other local steps that commute with it, but for those by links
/// that skip. A step that is not local does not depend on local steps of other nodes that have no
/// place in common with it.
final class SleepTracker {
  private final TransitionCache<?, ?, ?, ?> cache;
  private final TransitionClasses classes;
  private final ThreadCache threadCache;

  /// The message at the head of another link.
  private final Trigger other;

  /// The strands whose local steps are left out.
  private long asleep;

  /// The strands whose local steps have been taken or left out so far.
  private long done;

  /// For each of those, the places of its steps, as bits.
  private final long[] places = new long[Long.SIZE];

  SleepTracker(TransitionCache<?, ?, ?, ?> cache, ThreadCache threadCache) {
    this.cache = cache;
    this.classes = cache.classes;
    this.threadCache = threadCache;
    this.other = new Trigger(cache);
  }

  /// Begins with a state.
  void begin(long asleep) {
    this.asleep = asleep;
    done = 0;
  }

  /// Whether a turn is left out.
  boolean has(int[] packed, int offset) {
    return (asleep >>> packed[offset + PackedMoves.CLASS] & 1) != 0;
  }

  /// Notes that a turn was taken or left out.
  void note(Trigger trigger, int[] packed, int offset) {
    int transitionClass = packed[offset + PackedMoves.CLASS];
    if (transitionClass != TransitionClasses.NONE) {
      boolean first = (done >>> transitionClass & 1) == 0;
      places[transitionClass] =
          places(trigger, packed, offset) | (first ? 0 : places[transitionClass]);
      done |= 1L << transitionClass;
    }
  }

  /// What a turn changes or depends on, as bits.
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

  /// The sleep set of the state that a turn leads to.
  ///
  /// @param cells the state before it
  long after(int[] cells, Trigger trigger, int[] packed, int offset) {
    return PackedMoves.isLocal(packed, offset)
        ? afterLocal(cells, trigger, packed, offset)
        : apart(places(trigger, packed, offset));
  }

  /// The strands that have no place in common with a step, not even its node.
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

  /// Those of some links all of whose local steps commute with what their receiver does on its own.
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
