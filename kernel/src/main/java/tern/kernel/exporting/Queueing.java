package tern.kernel.exporting;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.cache.Dirfrag;

/// Starts queued exports when the throttle allows.
public final class Queueing {
  private Queueing() {}

  /// Appends an export to the queue, and starts queued exports if the throttle allows. TLA+:
  /// `Enqueue`. Ceph: `Migrator::export_dir_nicely`.
  public static Step enqueue(Step t, Dir d, Rank dest) {
    return maybeDoQueuedExport(t.with(m -> m.withExportQueue(m.exportQueue().enqueue(d, dest))));
  }

  /// Starts queued exports for as long as the throttle allows. A nested call does nothing, since
  /// the outer loop continues. TLA+: `MaybeDoQueuedExport`. Ceph:
  /// `Migrator::maybe_do_queued_export`.
  public static Step maybeDoQueuedExport(Step t) {
    return t.running() ? t : t.then(x -> doQueuedExports(x.withRunning(true)).withRunning(false));
  }

  /// Starts exports from the front of the queue until it is empty or the throttle allows no further
  /// export. TLA+: `DoQueuedExports`.
  private static Step doQueuedExports(Step t) {
    var step = t;
    while (hasRoom(step)) {
      step = doNext(step);
    }
    return step;
  }

  private static boolean hasRoom(Step t) {
    var queue = t.mds().exportQueue();
    return t.goesOn() && !queue.entries().isEmpty() && queue.admits();
  }

  /// Takes the first export from the queue and starts it. The export is dropped if this rank does
  /// not own its dirfrag or may not export it now.
  private static Step doNext(Step t) {
    var next = t.mds().exportQueue().entries().head();
    var taken = t.with(m -> m.withExportQueue(m.exportQueue().taken()));
    return isHere(t.mds(), next.dir())
            && Refusals.mayExport(t.rules(), t.mds(), next.dir(), next.dest())
        ? Dispatch.startExport(taken, next.dir(), next.dest())
        : taken;
  }

  /// Removes an export that has ended from the throttle's counters. TLA+: `CountEnd`.
  static Step countEnd(Step t, Dir d, boolean success) {
    return t.with(m -> m.withExportQueue(m.exportQueue().countEnd(d, success, x -> isHere(m, x))));
  }

  private static boolean isHere(Mds m, Dir d) {
    return m.cache().get(d).exists(Dirfrag::auth);
  }
}
