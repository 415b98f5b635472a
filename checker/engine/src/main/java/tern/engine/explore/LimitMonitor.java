package tern.engine.explore;

import java.util.Optional;
import tern.engine.store.HeapMonitor;
import tern.engine.store.VectorTree;

/// Detects when an exploration reaches one of its [Limits].
final class LimitMonitor {
  private static final long INTERVAL_NANOS = 50_000_000;

  /// An upper bound on the number of entries that a `PairTable` gains between two heap checks.
  private static final int MAX_GROWTH = 1 << 20;

  private final Limits limits;
  private final VectorTree tree;
  private final HeapMonitor heap;
  private final int maxStates;
  private final long begin = System.nanoTime();
  private long nextHeapCheck = begin;

  LimitMonitor(Limits limits, VectorTree tree) {
    this.limits = limits;
    this.tree = tree;
    this.heap = new HeapMonitor(limits.heap());
    this.maxStates = Math.min(limits.states(), tree.root().limit());
  }

  boolean isTooMany(int states) {
    return states > maxStates;
  }

  /// Returns the time or memory limit if it has been reached. The heap is checked at most once per
  /// interval.
  Optional<Stop> check() {
    long now = System.nanoTime();
    if (now - begin >= limits.time().toNanos()) {
      return Optional.of(Stop.TIME);
    }
    if (now - nextHeapCheck < 0) {
      return Optional.empty();
    }
    nextHeapCheck = now + INTERVAL_NANOS;
    return heap.isTooSmallFor(tree.growth(MAX_GROWTH))
        ? Optional.of(onFullHeap())
        : Optional.empty();
  }

  private Stop onFullHeap() {
    if (limits.heap() == Limits.WHOLE_HEAP) {
      throw new OutOfMemoryError("the explored states fill the heap");
    }
    return Stop.MEMORY;
  }
}
