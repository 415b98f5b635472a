package tern.kernel.exporting;

import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.cache.Authority.trySubtreeMerge;
import static tern.kernel.cache.Freezing.authUnpinAll;
import static tern.kernel.cache.Freezing.authUnpinOn;
import static tern.kernel.cache.Freezing.isFreezing;
import static tern.kernel.cache.Freezing.unfreezeTree;
import static tern.kernel.pinning.RemotePinning.requestKill;
import static tern.kernel.recovery.Resolves.maybeSendPendingResolves;

import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.session.Flushing;

/// The exporter's cancellation of an export, in any phase from `LOCKING` to `EXPORTING`. The export
/// ends, or waits in `CANCELLING` for its bystanders.
public final class Cancel {
  private Cancel() {}

  /// Cancels an export whose subtree takes too long to freeze, since that may be a deadlock. This
  /// happens only if the subtree blocks another rank's request, or if an enclosing subtree is also
  /// freezing. TLA+: `FindStaleExportFreeze`. Ceph: `Migrator::find_stale_export_freeze`.
  public static Transition findStaleExportFreeze(Turn turn, Dir d) {
    var tree = turn.rules().tree();
    return turn.when("State(m) = \"active\"", m -> m.state() == MdsMap.State.ACTIVE)
        .when("FreezesGoStale", _ -> turn.rules().freezesGoStale())
        .when("d \\in DOMAIN m.exports", m -> m.exports().containsKey(d))
        .when(
            "e.state \\in {\"DISCOVERING\", \"FREEZING\"}",
            m -> m.exportOf(d) instanceof Export.Freezable)
        .when(
            "e.remoteWaiters \\/ IsFreezing(m, Parent[d])",
            m -> hasRemoteWaiters(m, d) || isFreezing(m, tree.parentOf(d)))
        .act(t ->
            t.check(t.mds().dirfrag(d).inFreeze(), Assertion.FindStaleExportFreezeTree)
                .then(x -> exportTryCancel(x, d, true)));
  }

  private static boolean hasRemoteWaiters(Mds m, Dir d) {
    return m.exportOf(d) instanceof Export.Freezable e && e.remoteWaiters();
  }

  /// Cancels an export. The importer is notified if `notifyPeer` is true and it knows of the
  /// export. Bystanders that were warned of the migration are notified too, and the export stays in
  /// `CANCELLING` until they acknowledge. The next queued export may then start. From
  /// `LOGGINGFINISH` on, the export has succeeded and this method does nothing. TLA+:
  /// `ExportTryCancel`, `CancelExport`. Ceph: `Migrator::export_try_cancel`.
  public static Step exportTryCancel(Step t, Dir d, boolean notifyPeer) {
    return switch (t.mds().exportOf(d)) {
      case Export.Locking e -> end(authUnpinOn(unlocked(t), d), d, e, false);
      case Export.Discovering e -> end(authUnpinOn(unfreezeTree(t, d), d), d, e, notifyPeer);
      case Export.Freezing e ->
          end(mergeRoot(unfreezeTree(Flushing.wakeExport(t, d), d), d), d, e, notifyPeer);
      case Export.Prepping e ->
          end(trySubtreeMerge(unfreezeTree(unpinBounds(t, d), d), d), d, e, notifyPeer);
      case Export.Warning e -> await(Reverse.warningReverse(t, d, e), d, e, notifyPeer);
      case Export.Exporting e -> await(Reverse.exportReverse(t, d, e), d, e, false);
      case Export.LoggingFinish _, Export.Notifying _, Export.Cancelling _ -> t;
    };
  }

  private static Step unlocked(Step t) {
    return t.with(m -> m.withExportQueue(m.exportQueue().countLocked()));
  }

  /// Tries to merge the subtree at `d` into the subtree above it. Does nothing if `d` is not a
  /// subtree root, which is possible if the export was cancelled while still freezing.
  private static Step mergeRoot(Step t, Dir d) {
    return t.then(x -> x.mds().dirfrag(d).isSubtreeRoot() ? trySubtreeMerge(x, d) : x);
  }

  private static Step end(Step reverted, Dir d, Export e, boolean notifyPeer) {
    var told = notifyPeer ? sendCancel(reverted, d, e) : reverted;
    return unlock(afterEnd(eraseExporting(told, d), d), d, e);
  }

  /// Continues the cancellation of an export that has reached `PREPPING`. The export ends now,
  /// unless a bystander has yet to acknowledge the cancellation.
  private static Step await(Step reverted, Dir d, Export.Notified e, boolean notifyPeer) {
    var told = notifyPeer ? sendCancel(reverted, d, e) : reverted;
    var ended = e.notifyAckWaiting().isEmpty() ? afterEnd(eraseExporting(told, d), d) : told;
    return unlock(ended, d, e);
  }

  /// Releases the auth pins of a cancelled export, by ending the internal request that holds them
  /// or by dropping them directly. Then starts queued exports. TLA+: `Unlock`.
  private static Step unlock(Step t, Dir d, Export e) {
    var unlocked =
        e instanceof Export.Requested requested
            ? requestKill(t, d, e.tid(), e.pins(), requested.remote())
            : authUnpinAll(t, e.pins());
    return unlocked.then(Queueing::maybeDoQueuedExport);
  }

  private static Step sendCancel(Step t, Dir d, Export e) {
    return t.mds().map().serves(e.peer())
        ? t.send(e.peer(), new Message.MExportDirCancel(d, e.tid()))
        : t;
  }

  /// Ends a cancelled export once all bystanders have acknowledged the cancellation. A queued
  /// export might be able to start now, but Ceph Nautilus does not check for that. In a degraded
  /// cluster that check would discard the queued exports. TLA+: `CancelHeard`.
  public static Step cancelHeard(Step t, Dir d) {
    var ended = exportCancelFinish(t, d);
    return t.rules().repairs(Repair.ResumeAfterCancel) && !t.mds().map().isDegraded()
        ? ended.then(Queueing::maybeDoQueuedExport)
        : ended;
  }

  /// Removes a cancelled export, and drops its auth pin on the subtree root. TLA+:
  /// `ExportCancelFinish`. Ceph: `Migrator::export_cancel_finish`.
  private static Step exportCancelFinish(Step t, Dir d) {
    return afterEnd(authUnpinOn(eraseExporting(t, d), d), d);
  }

  private static Step afterEnd(Step erased, Dir d) {
    return Queueing.countEnd(maybeSendPendingResolves(erased), d, false);
  }

  /// Removes a cancelled export. The model has no record type for Ceph's phase `CANCELLED`, since
  /// that phase begins and ends within one step.
  private static Step eraseExporting(Step t, Dir d) {
    return t.check(
            x -> x.mds().dirfrag(d).state().contains(Flag.EXPORTING),
            Assertion.ExportCancelFinishExporting)
        .with(m -> erase(m, d));
  }

  /// Returns a copy of `m` with the export of `d` removed, and the `EXPORTING` flag of `d` cleared.
  static Mds erase(Mds m, Dir d) {
    return m.withExports(m.exports().remove(d)).withDirfrag(d, f -> f.unflag(Flag.EXPORTING));
  }

  /// Clears the `EXPORTBOUND` flag of the subtree's bounds (nested subtree roots). TLA+:
  /// `UnpinBounds`.
  static Step unpinBounds(Step t, Dir d) {
    return t.then(x ->
        x.foldDown(
            bounds(x.tree(), x.mds(), d),
            (y, b) -> y.with(m -> m.withDirfrag(b, f -> f.unflag(Flag.EXPORTBOUND)))));
  }
}
