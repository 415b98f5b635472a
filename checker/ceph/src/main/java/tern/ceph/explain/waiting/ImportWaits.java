package tern.ceph.explain.waiting;

import static tern.kernel.cache.Authority.bounds;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

/// Describes what one import is waiting for in its current phase.
record ImportWaits(ClusterView view, Activity activity, MigrationWaits migration) {
  /// Returns the import of `d` at rank `r`, which must exist.
  static ImportWaits of(ClusterView view, Rank r, Dir d) {
    var activity = Activity.ofImport(view.mds(r), d);
    return new ImportWaits(view, activity, new MigrationWaits(view, activity));
  }

  /// Returns the import with everything that it waits for.
  PendingActivity pending() {
    return new PendingActivity(activity, waits());
  }

  private List<Wait> waits() {
    var mds = view.mds(activity.at());
    return switch (mds.importOf(activity.dir())) {
      case Import.Discovering _ -> lookUp();
      case Import.Discovered _ -> List.of(prep());
      case Import.Prepping _ -> bounds();
      case Import.Prepped _ -> List.of(subtree());
      case Import.LoggingStart _ -> List.of(durable());
      case Import.Acking _ when mds.ambiguousImports().containsKey(activity.dir()) ->
          List.of(resolve());
      case Import.Acking _ -> List.of(fromExporter("MExportDirFinish", this::isFinish));
      case Import.Finishing _ -> List.of(fromExporter("last MExportDirFinish", this::isLastFinish));
      case Import.Announcing e -> notifyAcks(e, "commit");
      case Import.Aborting e -> notifyAcks(e, "abort");
    };
  }

  private List<Wait> notifyAcks(Import.Named e, String purpose) {
    return e.bystanders()
        .toJavaStream()
        .map(q -> migration.notifyAck(q, purpose, _ -> true))
        .toList();
  }

  private List<Wait> lookUp() {
    var reason =
        view.mds(activity.at()).state() == State.ACTIVE
            ? ContextWaits.NO_CONTEXT
            : "the importer declined the import but kept its entry; " + ContextWaits.NO_CONTEXT;
    return new ContextWaits(view)
        .waitsOr(
            activity,
            c ->
                c instanceof Context.ResumeExportDiscover(var from, var message)
                    && from.equals(activity.peer())
                    && migration.is(message.dir(), message.tid()),
            new Wait(activity, "a lookup of the inode of " + activity.dir(), this::cancel, reason));
  }

  private Wait prep() {
    return fromExporter(
        "MExportDirPrep",
        message -> message instanceof Message.MExportDirPrep it && it.dir().equals(activity.dir()));
  }

  private List<Wait> bounds() {
    return new ContextWaits(view)
        .waits(
            activity,
            c ->
                c instanceof Context.ResumeExportPrep(var from, var message)
                    && from.equals(activity.peer())
                    && migration.is(message.dir(), message.tid()),
            "replicas of the subtree's bounds");
  }

  /// Returns the import's wait for the message `MExportDir`, which carries the subtree. If Ceph's
  /// test option `mds_inject_migrator_session_race` is set, the importer defers that message until
  /// a client connects.
  private Wait subtree() {
    Predicate<Message> subtree =
        message -> message instanceof Message.MExportDir it && it.dir().equals(activity.dir());
    Predicate<Context> deferred =
        c -> c instanceof Context.RetryExportDir(_, var it) && migration.is(it.dir(), it.tid());
    return migration.reply(
        activity.peer(),
        view.model().rules().settings().injectSessionRace()
            ? "MExportDir, which is deferred until a client connects"
            : "MExportDir",
        subtree,
        _ -> false,
        () -> new ContextWaits(view).blocker(activity, deferred).or(this::exporter));
  }

  private Wait durable() {
    return migration.durable(
        "its EImportStart to be durable",
        e -> e instanceof Entry.EImportStart it && it.dir().equals(activity.dir()));
  }

  /// Returns an ambiguous import's wait for the exporter's resolve message. An import is ambiguous
  /// if the exporter failed before its `MExportDirFinish` arrived.
  private Wait resolve() {
    var resolves = new RecoveryMessages(view);
    return new Wait(
        activity,
        "r%s's MMDSResolve, which settles the ambiguous import".formatted(activity.peer()),
        () -> resolves.resolveBlocker(activity.at(), activity.peer()),
        () ->
            resolves.whyNeverSent(activity.at(), activity.peer(), Message.MMDSResolve.class)
                + view.history()
                    .fate(activity.peer(), activity.at(), this::isFinish)
                    .map(fate -> "; " + fate)
                    .orElse(""));
  }

  private boolean isFinish(Message message) {
    return message instanceof Message.MExportDirFinish it && it.dir().equals(activity.dir());
  }

  private boolean isLastFinish(Message message) {
    return isFinish(message) && message instanceof Message.MExportDirFinish it && it.last();
  }

  private Wait fromExporter(String name, Predicate<Message> wanted) {
    return migration.reply(activity.peer(), name, wanted, _ -> false, this::exporter);
  }

  /// Finds what the import depends on at the exporter: an `MExportDirCancel` that is in flight, or
  /// else the matching export. The result is empty if neither exists.
  private Optional<Blocker> exporter() {
    var peer = activity.peer();
    var entry = view.mds(peer).exports().get(activity.dir());
    return view.isKnown(peer, activity.at())
            && entry.exists(e -> migration.isOtherEnd(e.peer(), e.tid()))
        ? cancel().or(() -> ExportWaits.of(view, peer, activity.dir()).pending().blocker())
        : cancel();
  }

  private Optional<Blocker> cancel() {
    return view.inFlight(
        activity.peer(),
        activity.at(),
        message ->
            message instanceof Message.MExportDirCancel it && migration.is(it.dir(), it.tid()));
  }
}
