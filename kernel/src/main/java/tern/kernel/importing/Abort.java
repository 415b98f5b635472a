package tern.kernel.importing;

import static tern.kernel.cache.Authority.adjustSubtreeAuth;
import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.cache.Authority.region;
import static tern.kernel.cache.Authority.trySubtreeMerge;
import static tern.kernel.cache.Freezing.unfreezeTree;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.KillPoint;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Waiter;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.EarlyTrimming;
import tern.kernel.cache.Tree;
import tern.kernel.cache.Trimming;
import tern.kernel.journal.Entry;
import tern.kernel.session.Caps;

/// Aborts an import in `PREPPED`, `LOGGINGSTART` or `ACKING` after the loss of its exporter, which
/// keeps the subtree. The import waits in `ABORTING` for its bystanders.
public final class Abort {
  /// The nonce (replica version number) of a dirfrag that becomes a replica again.
  private static final int EXPORT_NONCE = 1;

  private Abort() {}

  /// Aborts an import whose data has not arrived. TLA+: `ImportReversePrepped`. Ceph:
  /// `Migrator::handle_mds_failure_or_stop`.
  public static Step importReversePrepped(Step t, Dir d, Import.Prepped e) {
    var bounds = bounds(t.tree(), t.mds(), d);
    var woken = t.rules().repairs(Repair.ReleaseSessions) ? t.wake(Waiter.On.Connection, d) : t;
    var theirs =
        adjustSubtreeAuth(Abandon.importRemovePins(woken, d, e, bounds), d, DirAuth.sole(e.peer()));
    return importNotifyAbort(theirs, d, aborting(e), bounds).killAt(KillPoint.ImportAborting);
  }

  /// Aborts an import whose data has arrived, and journals the abort. This happens if the exporter
  /// failed or stopped before the data was acknowledged, or if it has recovered and claims the
  /// subtree. An acknowledged import should also stop keeping its clients' sessions open here. Ceph
  /// Nautilus misses that step, because it tests the import's phase only after setting it to
  /// `ABORTING`. TLA+: `ImportReverse`. Ceph: `Migrator::import_reverse`.
  public static Step importReverse(Step t, Dir d, Import.Taken e) {
    var bounds = bounds(t.tree(), t.mds(), d);
    var aborting = t.with(m -> m.withImport(d, aborting(e)));
    var released = t.rules().repairs(Repair.ReleaseSessions) ? release(aborting, e) : aborting;
    var unpinned =
        Abandon.importRemovePins(released, d, e, bounds)
            .check(x -> x.mds().dirfrag(d).isSubtreeRoot(), Assertion.ImportReverseRoot);
    var reversed =
        giveBack(adjustSubtreeAuth(unpinned, d, DirAuth.sole(e.peer())), d)
            .with(m -> m.withWaiting(m.waiting().map(w -> deferredLookUp(t.tree(), m, d, w))))
            .submit(new Entry.EImportFinish(d, bounds, /* success= */ false));
    return importNotifyAbort(EarlyTrimming.trimCache(reversed), d, aborting(e), bounds);
  }

  /// Makes a look-up of dirfrags below the imported ones wait for `d` to unfreeze instead, since
  /// the data may have brought those dirfrags. A waiter that also needs others just stops waiting
  /// for these. TLA+: `DeferLookUps`. Ceph: `CInode::take_waiting`.
  private static Waiter deferredLookUp(Tree tree, Mds m, Dir d, Waiter waiter) {
    if (waiter.on() != Waiter.On.Dir) {
      return waiter;
    }
    var imported = region(tree, m, d);
    var others =
        waiter
            .dirs()
            .reject(x ->
                imported.contains(tree.parentOf(x))
                    && !(m.holds(x) && m.dirfrag(x).dirAuth().first().equals(m.rank())));
    return others.isEmpty()
        ? new Waiter(Waiter.On.Unfreeze, TreeSet.of(d), waiter.context())
        : new Waiter(waiter.on(), others, waiter.context());
  }

  /// Releases the pins, caps and sessions that an aborted import holds for its clients. This is the
  /// clean-up that Ceph Nautilus is meant to perform. The files whose caps were being imported are
  /// unpinned. If the import was acknowledged, its caps are also removed, and the import counts of
  /// its clients' sessions are decremented. Otherwise those counts are decremented when the
  /// import's journal entry becomes durable.
  private static Step release(Step t, Import.Taken e) {
    var unpinned = Caps.unpin(t, e.peerExports());
    return e instanceof Import.Acking acking
        ? Abandon.unmarkReversed(
            Caps.removeImportingCaps(unpinned, e.peerExports()), acking.sessions())
        : unpinned;
  }

  private static Import.Aborting aborting(Import.Named e) {
    return new Import.Aborting(e.peer(), e.tid(), e.bounds(), e.bystanders());
  }

  /// Turns the imported dirfrags back into replicas. Ceph: `CDir::abort_import`.
  private static Step giveBack(Step t, Dir d) {
    return t.then(x ->
        x.foldDown(
            region(x.tree(), x.mds(), d),
            (y, z) -> y.with(m -> m.withDirfrag(z, f -> f.handedOver(EXPORT_NONCE)))));
  }

  /// Notifies the bystanders that the exporter is the only authority again, and waits for their
  /// acknowledgements. It skips bystanders that are down in a degraded cluster. TLA+:
  /// `ImportNotifyAbort`. Ceph: `Migrator::import_notify_abort`.
  private static Step importNotifyAbort(Step t, Dir d, Import.Aborting e, TreeSet<Dir> bounds) {
    var m = t.mds();
    var told = e.withBystanders(e.bystanders().filter(m.map()::serves));
    var notification =
        new Message.MExportDirNotify(
            d,
            e.tid(),
            /* wantsAck= */ true,
            new DirAuth(e.peer(), m.rank()),
            DirAuth.sole(e.peer()),
            bounds);
    var notified = endUnlessAwaited(t.sendAll(told.bystanders(), notification), d, told);
    return told.bystanders().isEmpty() ? notified : notified.killAt(KillPoint.ImportAborting);
  }

  /// Stores `e` as the import of `d`, and ends that import if every bystander has acknowledged the
  /// abort.
  private static Step endUnlessAwaited(Step t, Dir d, Import.Aborting e) {
    var noted = t.with(m -> m.withImport(d, e));
    return e.bystanders().isEmpty() ? importReverseUnfreeze(noted, d) : noted;
  }

  /// Handles a bystander's acknowledgement of the outcome of an import. An import that awaits none
  /// ignores it. TLA+: `ImportAbortHeard`. Ceph: `Migrator::handle_export_notify_ack`.
  public static Step handleExportNotifyAck(Step t, Rank from, Dir d) {
    return switch (t.mds().imports().get(d).getOrNull()) {
      case Import.Aborting e ->
          t.check(e.bystanders().contains(from), Assertion.HandleExportNotifyAckBystander)
              .then(x -> withoutBystander(x, d, e, from));
      case Import.Announcing e -> Announce.withoutBystander(t, d, e, from);
      case null, default -> t;
    };
  }

  /// Stops waiting for a bystander that has acknowledged the abort or is gone. TLA+:
  /// `ImportWithoutBystander`.
  public static Step withoutBystander(Step t, Dir d, Import.Aborting e, Rank who) {
    return endUnlessAwaited(t, d, e.withBystanders(e.bystanders().remove(who)));
  }

  /// Unfreezes the subtree of a reversed import, and removes the import. TLA+:
  /// `ImportReverseUnfreeze`. Ceph: `Migrator::import_reverse_unfreeze`.
  static Step importReverseUnfreeze(Step t, Dir d) {
    var checked = t.check(x -> !x.mds().dirfrag(d).auth(), Assertion.ImportReverseUnfreezeAuth);
    var thawed = unfreezeTree(Trimming.discardDelayedExpire(checked, d), d);
    return Abandon.importReverseFinal(
        thawed.then(x -> x.mds().dirfrag(d).isSubtreeRoot() ? trySubtreeMerge(x, d) : x), d);
  }
}
