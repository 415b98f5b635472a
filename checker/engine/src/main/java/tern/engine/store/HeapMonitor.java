package tern.engine.store;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Optional;

/// Checks whether the live objects on the heap are approaching a limit.
public final class HeapMonitor {
  /// The usable fraction of the heap. The rest is reserved for young objects and growing tables.
  private static final double USABLE_FRACTION = 0.92;

  /// The fraction of the heap limit that must be free after a garbage collection for the
  /// exploration to continue.
  private static final double MIN_FREE_FRACTION = 0.03;

  /// The memory pool of long-lived objects, if the garbage collector has one.
  private static final Optional<MemoryPoolMXBean> OLD_GENERATION =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
          .findFirst();

  private final long limit;

  /// Creates a monitor that compares the heap usage with a limit.
  ///
  /// @param limit the limit in bytes; it is capped at the usable size of the heap
  public HeapMonitor(long limit) {
    this.limit = Math.min(limit, (long) (USABLE_FRACTION * capacity()));
  }

  /// Whether allocating `more` bytes would exceed the limit. Forces a garbage collection before it
  /// answers yes, because only then is the live size known.
  public boolean isTooSmallFor(long more) {
    if (used() + more < limit) {
      return false;
    }
    System.gc();
    return used() + more >= (1 - MIN_FREE_FRACTION) * limit;
  }

  private static long capacity() {
    return OLD_GENERATION
        .map(pool -> pool.getUsage().getMax())
        .filter(max -> max > 0)
        .orElseGet(() -> Runtime.getRuntime().maxMemory());
  }

  private static long used() {
    var runtime = Runtime.getRuntime();
    return OLD_GENERATION
        .map(pool -> pool.getUsage().getUsed())
        .orElseGet(() -> runtime.totalMemory() - runtime.freeMemory());
  }
}
