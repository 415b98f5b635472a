package tern.kernel.queue;

/// The throttle on exports, which decides whether the next queued export may start.
public final class Admission {
  private Admission() {}

  /// Whether one more export fits within twice `maxSize`. Exports in `LOCKING` have no size yet, so
  /// each counts as `maxSize`, as does the new one. TLA+: `Admits`. Ceph:
  /// `Migrator::maybe_do_queued_export`.
  ///
  /// @param maxSize the size limit of an export
  /// @param exporting the total size of the exports in progress
  /// @param locking the number of exports in `LOCKING`
  public static boolean admits(int maxSize, int exporting, int locking) {
    long room = 2L * maxSize - exporting;
    return room > 0 && room >= maxSize * (locking + 1L);
  }
}
