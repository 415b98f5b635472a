package tern.ceph.explain.waiting;

import io.vavr.collection.TreeSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

/// Describes what one export is waiting for in its current phase.
record ExportWaits(ClusterView view, Activity activity, MigrationWaits migration) {
  /// Returns the export of `d` at rank `r`, which must exist.
  static ExportWaits of(ClusterView view, Rank r, Dir d) {
    var activity = Activity.ofExport(view.mds(r), d);
    return new ExportWaits(view, activity, new MigrationWaits(view, activity));
  }

  /// Returns the export with everything that it waits for.
  PendingActivity pending() {
    return new PendingActivity(activity, waits());
  }

  private List<Wait> waits() {
    return switch (view.mds(activity.at()).exportOf(activity.dir())) {
      case Export.Locking e when !e.remote().waitingOnSlave().isEmpty() ->
          new ExportPins(view).answers(activity, e.remote());
      case Export.Locking _ -> locks();
      case Export.Discovering _ -> List.of(discoverAck());
      case Export.Freezing _ -> freeze();
      case Export.Prepping e -> Stream.concat(Stream.of(prepAck()), flushes(e)).toList();
      case Export.Warning e when e.warningAckWaiting().isEmpty() -> List.of(sync());
      case Export.Warning e -> Stream.concat(warnings(e), flushes(e)).toList();
      case Export.Exporting _ -> List.of(ack());
      case Export.LoggingFinish _ -> List.of(durable());
      case Export.Notifying e -> notifyAcks(e.notifyAckWaiting(), "commit", _ -> true).toList();
      // A late ack of the earlier warning names two authorities, so it does not count as an ack of
      // the abort.
      case Export.Cancelling e ->
          notifyAcks(e.notifyAckWaiting(), "abort", pair -> !pair.isAmbiguous()).toList();
    };
  }

  private List<Wait> locks() {
    return new ContextWaits(view)
        .waits(
            activity,
            c ->
                c instanceof Context.DispatchExportDir(var dir, var tid, _)
                    && migration.is(dir, tid),
            "its locks");
  }

  private Wait discoverAck() {
    return migration.reply(
        activity.peer(),
        "MExportDirDiscoverAck",
        message ->
            message instanceof Message.MExportDirDiscoverAck it && migration.is(it.dir(), it.tid()),
        message ->
            message instanceof Message.MExportDirDiscover it && migration.is(it.dir(), it.tid()),
        () -> importer(e -> e instanceof Import.Discovering));
  }

  private List<Wait> freeze() {
    return new ContextWaits(view)
        .waits(
            activity,
            c -> c instanceof Context.ExportFrozen(var dir, var tid) && migration.is(dir, tid),
            "a freeze of " + activity.dir());
  }

  private Wait prepAck() {
    return migration.reply(
        activity.peer(),
        "MExportDirPrepAck",
        message ->
            message instanceof Message.MExportDirPrepAck it && migration.is(it.dir(), it.tid()),
        message -> message instanceof Message.MExportDirPrep it && migration.is(it.dir(), it.tid()),
        () -> importer(e -> e instanceof Import.Prepping));
  }

  private Stream<Wait> warnings(Export.Warning e) {
    return notifyAcks(e.warningAckWaiting().remove(Rank.NONE), "warning", _ -> true);
  }

  /// Returns the export's waits for clients to ack a flush of their sessions. The export records an
  /// unfinished flush by adding the placeholder [Rank#NONE] to the set of ranks whose acks it
  /// awaits.
  private Stream<Wait> flushes(Export.Warned e) {
    return e.warningAckWaiting().contains(Rank.NONE)
        ? new ClientAcks(view, activity.at()).flushes(activity).stream()
        : Stream.of();
  }

  private Wait sync() {
    return migration.durable(
        "its journal to be flushed before the subtree is sent",
        e -> e instanceof Entry.ExportGo(var dir, var tid) && migration.is(dir, tid));
  }

  private Wait ack() {
    return migration.reply(
        activity.peer(),
        "MExportDirAck",
        message -> message instanceof Message.MExportDirAck it && migration.is(it.dir(), it.tid()),
        message -> message instanceof Message.MExportDir it && migration.is(it.dir(), it.tid()),
        () -> importer(e -> e instanceof Import.Prepped || e instanceof Import.LoggingStart));
  }

  private Wait durable() {
    return migration.durable(
        "its EExport to be durable",
        e -> e instanceof Entry.EExport it && it.dir().equals(activity.dir()));
  }

  private Stream<Wait> notifyAcks(TreeSet<Rank> from, String purpose, Predicate<DirAuth> counts) {
    return from.toJavaStream().map(q -> migration.notifyAck(q, purpose, counts));
  }

  /// Returns a dependency on the import that corresponds to this export. The result is empty unless
  /// the importer has that import in a phase that satisfies `phases`.
  private Optional<Blocker> importer(Predicate<Import> phases) {
    var peer = activity.peer();
    var entry = view.mds(peer).imports().get(activity.dir()).filter(phases);
    return view.isKnown(activity.at(), peer)
            && entry.exists(e -> migration.isOtherEnd(e.peer(), e.tid()))
        ? ImportWaits.of(view, peer, activity.dir()).pending().blocker()
        : Optional.empty();
  }
}
