package tern.kernel.exporting;

import static tern.kernel.cache.Authority.adjustSubtreeAuth;
import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.cache.Authority.trySubtreeMerge;
import static tern.kernel.cache.Freezing.authPinOn;
import static tern.kernel.cache.Freezing.unfreezeTree;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Trimming;

/// Reverses an export in `WARNING` or `EXPORTING`. By then the bystanders have been warned that the
/// authority is changing, so they must be notified again. The export moves to `CANCELLING`.
final class Reverse {
  private Reverse() {}

  /// Reverses an export whose data has not been sent. TLA+: `ExportReverse`, from `WARNING`. Ceph:
  /// `Migrator::export_try_cancel`.
  static Step warningReverse(Step t, Dir d, Export.Warning e) {
    return thaw(cancel(t, d, e, e.warningAckWaiting()), d);
  }

  /// Reverses an export whose data was sent but never acknowledged, so that this rank owns the
  /// subtree again. TLA+: `ExportReverse`. Ceph: `Migrator::export_reverse`.
  static Step exportReverse(Step t, Dir d, Export.Exporting e) {
    var itself = new DirAuth(t.mds().rank(), t.mds().rank());
    return thaw(adjustSubtreeAuth(cancel(t, d, e, TreeSet.empty()), d, itself), d);
  }

  private static Step cancel(Step t, Dir d, Export.Notified e, TreeSet<Rank> warningAckWaiting) {
    var cancelling =
        new Export.Cancelling(
            e.peer(), e.tid(), TreeSet.empty(), warningAckWaiting, e.notifyAckWaiting());
    var bounds = bounds(t.tree(), t.mds(), d);
    var unpinned = Cancel.unpinBounds(t.with(m -> m.withExport(d, cancelling)), d);
    return exportNotifyAbort(unpinned, d, cancelling, bounds);
  }

  private static Step thaw(Step t, Dir d) {
    return trySubtreeMerge(unfreezeTree(Trimming.processDelayedExpire(t, d), d), d);
  }

  /// Notifies the warned bystanders that this rank is the only authority again, and holds an auth
  /// pin until all have acknowledged. TLA+: `ExportNotifyAbort`. Ceph:
  /// `Migrator::export_notify_abort`.
  private static Step exportNotifyAbort(Step t, Dir d, Export.Cancelling e, TreeSet<Dir> bounds) {
    if (e.notifyAckWaiting().isEmpty()) {
      return t;
    }
    var me = t.mds().rank();
    var notification =
        new Message.MExportDirNotify(
            d, e.tid(), /* wantsAck= */ true, new DirAuth(me, e.peer()), DirAuth.sole(me), bounds);
    return authPinOn(t, d).sendAll(e.notifyAckWaiting(), notification);
  }
}
