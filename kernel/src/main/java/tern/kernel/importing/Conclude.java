package tern.kernel.importing;

import static tern.kernel.cache.Authority.adjustSubtreeAuth;
import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.cache.Authority.trySubtreeMerge;
import static tern.kernel.cache.Freezing.unfreezeTree;
import static tern.kernel.recovery.Resolves.maybeSendPendingResolves;

import io.vavr.collection.TreeMap;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.KillPoint;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Trimming;
import tern.kernel.exporting.EmptyImport;
import tern.kernel.journal.Entry;
import tern.kernel.session.Caps;

/// The importer's last steps, from `ACKING` through `FINISHING` to the end of the import.
public final class Conclude {
  private Conclude() {}

  /// Handles a finish message from the exporter. The exporter may send two: an early one while it
  /// is still notifying bystanders, which lets this rank serve clients, and a last one, which ends
  /// the import. TLA+: `HandleExportFinish`. Ceph: `Migrator::handle_export_finish`.
  public static Step handleExportFinish(Step t, Rank from, Message.MExportDirFinish message) {
    var m = t.mds();
    var d = message.dir();
    if (!m.holds(d)) {
      return t.die(Assertion.HandleExportFinishDir);
    }
    if (!m.imports().containsKey(d)) {
      return t.die(Assertion.HandleExportFinishEntry);
    }
    if (t.rules().repairs(Repair.KeepOwnSubtrees) && m.ambiguousImports().containsKey(d)) {
      return t; // only the exporter's resolve message may end this import
    }
    return m.importOf(d).tid() == message.tid()
        ? importFinish(t, d, /* notify= */ false, message.last())
        : t.die(Assertion.HandleExportFinishTid);
  }

  /// Makes this rank the only authority of an imported subtree. TLA+: `ImportFinish`. Ceph:
  /// `Migrator::import_finish`.
  ///
  /// @param notify whether this rank must notify the bystanders, because the exporter no longer can
  /// @param last whether the import ends now, instead of waiting for the exporter's last finish
  ///   message
  public static Step importFinish(Step t, Dir d, boolean notify, boolean last) {
    return switch (t.mds().importOf(d)) {
      case Import.Acking e when last -> end(takeOver(t, d, e), d, e, notify);
      case Import.Acking e -> takeOver(t, d, e).with(m -> m.withImport(d, finishing(e)));
      case Import.Finishing e when last -> end(comeToFinish(t), d, e, notify);
      case Import.Finishing _ -> comeToFinish(t).die(Assertion.ImportFinishEarly);
      case Import.Discovering _,
          Import.Discovered _,
          Import.Prepping _,
          Import.Prepped _,
          Import.LoggingStart _,
          Import.Announcing _,
          Import.Aborting _ ->
          t.die(Assertion.ImportFinishState);
    };
  }

  private static Step end(Step t, Dir d, Import.Taken e, boolean notify) {
    return notify && t.rules().repairs(Repair.AnnounceImport)
        ? t.then(x -> Announce.announce(x, d, e))
        : conclude(t, d, e, notify);
  }

  private static Import finishing(Import.Acking e) {
    return new Import.Finishing(
        e.peer(),
        e.tid(),
        e.bounds(),
        e.bystanders(),
        e.peerExports().mapValues(_ -> TreeMap.empty()));
  }

  /// Makes this rank the subtree's only authority, activates the imported caps, and decrements the
  /// import count of their clients' sessions.
  private static Step takeOver(Step t, Dir d, Import.Acking e) {
    var itself = new DirAuth(t.mds().rank(), t.mds().rank());
    var mine =
        comeToFinish(
            adjustSubtreeAuth(
                t.check(t.mds().dirfrag(d).auth(), Assertion.ImportFinishAuth), d, itself));
    return Caps.finishImportedCaps(mine, e.peer(), Caps.admitted(e.peerExports(), e.sessions()))
        .then(x -> Abandon.unmark(x, e.sessions()));
  }

  private static Step comeToFinish(Step t) {
    return t.killAt(KillPoint.ImportFinishing);
  }

  /// Ends a successful import. An empty subtree is exported to the authority of its inode in the
  /// same step. TLA+: `Conclude`. Ceph: `Migrator::import_notify_finish` and the end of
  /// `import_finish`.
  static Step conclude(Step t, Dir d, Import.Taken e, boolean notify) {
    return t.then(x -> {
      var bounds = bounds(x.tree(), x.mds(), d);
      var told =
          notify ? x.sendAll(e.bystanders(), notification(x, d, e, /* wantsAck= */ false)) : x;
      var logged =
          Abandon.erase(Abandon.importRemovePins(told, d, e, bounds), d)
              .submit(new Entry.EImportFinish(d, bounds, /* success= */ true));
      var merged = trySubtreeMerge(unfreezeTree(Trimming.processDelayedExpire(logged, d), d), d);
      return maybeSendPendingResolves(Caps.unpin(merged, e.peerExports()))
          .then(y -> isEmptyImport(y, d) ? EmptyImport.exportEmptyImport(y, d) : y);
    });
  }

  /// Returns the notification that this rank has become the only authority of a subtree.
  static Message notification(Step t, Dir d, Import e, boolean wantsAck) {
    var m = t.mds();
    var both = new DirAuth(e.peer(), m.rank());
    return new Message.MExportDirNotify(
        d, e.tid(), wantsAck, both, DirAuth.sole(m.rank()), bounds(t.tree(), m, d));
  }

  /// Whether the imported subtree is empty and another rank owns its inode.
  private static boolean isEmptyImport(Step t, Dir d) {
    return t.mds().dirfrag(d).isEmpty() && !Authority.isInodeAuth(t.tree(), t.mds(), d);
  }

  /// Records that a journal entry without a callback has become durable. Such an entry is the end
  /// of an import, or a subtree map. TLA+: `JournalSafe`. Ceph: `MDLog::submit_entry`.
  public static Step journalSafe(Step t, Entry entry) {
    return t.replay(entry);
  }

  /// Whether a journal entry has no callback to run when it becomes durable.
  public static boolean isAwaitedByNobody(Entry entry) {
    return switch (entry) {
      case Entry.EImportFinish _, Entry.ESubtreeMap _ -> true;
      case Entry.ExportGo _,
          Entry.EImportStart _,
          Entry.EExport _,
          Entry.ESession _,
          Entry.ESessions _,
          Entry.ERejoinSessions _ ->
          false;
    };
  }
}
