package tern.kernel.exporting;

import static tern.kernel.cache.Authority.bounds;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.KillPoint;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Region;
import tern.kernel.journal.Entry;

/// The exporter's step from `PREPPING` to `WARNING`.
public final class Warn {
  private Warn() {}

  /// Handles the importer's reply to the prep message. On success it warns every other holder of a
  /// replica that the authority is now ambiguous; otherwise it cancels the export. TLA+:
  /// `HandleExportPrepAck`. Ceph: `Migrator::handle_export_prep_ack`.
  public static Step handleExportPrepAck(Step t, Rank from, Message.MExportDirPrepAck message) {
    var d = message.dir();
    if (!t.mds().holds(d)) {
      return t.check(
          t.rules().repairs(Repair.IgnoreAckForMissingDir), Assertion.HandleExportPrepAckDir);
    }
    if (!ExportAttempt.isCurrent(t.mds(), d, from, message.tid())) {
      return t;
    }
    return switch (t.mds().exportOf(d)) {
      case Export.Prepping e when message.success() ->
          warn(t.killAt(KillPoint.ExportPrepAcked), d, e);
      case Export.Prepping _ -> Cancel.exportTryCancel(t, d, false);
      case Export.Locking _,
          Export.Freezable _,
          Export.Warning _,
          Export.Exporting _,
          Export.LoggingFinish _,
          Export.Notifying _,
          Export.Cancelling _ ->
          t.die(Assertion.HandleExportPrepAckState);
    };
  }

  /// Moves an export to `WARNING`, and warns the bystanders (the other holders of a replica) that
  /// the subtree's authority is about to change. TLA+: `Warn`.
  private static Step warn(Step t, Dir d, Export.Prepping e) {
    var m = t.mds();
    boolean skipsDown = t.rules().repairs(Repair.SkipDownBystander);
    var others =
        bystanders(t, d, e.peer())
            .filter(m.map()::serves)
            .filter(q -> !skipsDown || m.map().isActiveOrStopping(q));
    var flushing = e.warningAckWaiting();
    boolean clean = flushing.remove(Rank.NONE).isEmpty() && e.notifyAckWaiting().isEmpty();
    var notification =
        new Message.MExportDirNotify(
            d,
            e.tid(),
            /* wantsAck= */ true,
            DirAuth.sole(m.rank()),
            new DirAuth(m.rank(), e.peer()),
            bounds(t.tree(), m, d));
    var warning = new Export.Warning(e.peer(), e.tid(), e.pins(), flushing.addAll(others), others);
    return goWhenWarned(
        t.check(clean, Assertion.HandleExportPrepAckWaiting)
            .sendAll(others, notification)
            .with(x -> x.withExport(d, warning))
            .killAt(KillPoint.ExportWarned),
        d);
  }

  /// Returns the ranks other than the importer `peer` that hold a replica of the subtree's root.
  /// With the repair `WarnAllHolders`, a replica of any dirfrag in the subtree counts, since its
  /// holder may have dropped the root and still have a cache expire in flight. TLA+:
  /// `BystandersOfExport`.
  static TreeSet<Rank> bystanders(Step t, Dir d, Rank peer) {
    var holders =
        t.rules().repairs(Repair.WarnAllHolders)
            ? Region.holders(t.tree(), t.mds(), d)
            : TreeSet.ofAll(t.mds().dirfrag(d).replicas().keySet());
    return holders.remove(peer);
  }

  /// Continues an export in `WARNING`, if every bystander has acknowledged the warning and the
  /// client sessions are flushed. TLA+: `GoWhenWarned`.
  static Step goWhenWarned(Step t, Dir d) {
    return t.then(x ->
        x.mds().exportOf(d) instanceof Export.Warning e && e.warningAckWaiting().isEmpty()
            ? exportGo(x, d)
            : x);
  }

  /// Flushes the journal, which must happen before the subtree's data is sent. TLA+: `ExportGo`.
  /// Ceph: `Migrator::export_go`.
  public static Step exportGo(Step t, Dir d) {
    return t.then(x -> x.submit(new Entry.ExportGo(d, x.mds().exportOf(d).tid())));
  }
}
