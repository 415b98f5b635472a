package tern.words.waiting;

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

/// The waits of one import, in each of its phases.
record Imports(World world, Topic topic, Migration m) {
  /// Returns the import of `d` at rank `r`, which must exist.
  static Imports of(World world, Rank r, Dir d) {
    var topic = Topic.ofImport(world.mds(r), d);
    return new Imports(world, topic, new Migration(world, topic));
  }

  /// Returns the import with everything that it waits for.
  Task task() {
    return new Task(topic, waits());
  }

  private List<Wait> waits() {
    var mds = world.mds(topic.at());
    return switch (mds.importOf(topic.dir())) {
      case Import.Discovering _ -> lookUp();
      case Import.Discovered _ -> List.of(prep());
      case Import.Prepping _ -> bounds();
      case Import.Prepped _ -> List.of(subtree());
      case Import.LoggingStart _ -> List.of(durable());
      case Import.Acking _ when mds.ambiguousImports().containsKey(topic.dir()) ->
          List.of(resolve());
      case Import.Acking _ -> List.of(fromExporter("MExportDirFinish", this::isFinish));
      case Import.Finishing _ -> List.of(fromExporter("last MExportDirFinish", this::isLastFinish));
      case Import.Aborting e ->
          e.bystanders().toJavaStream().map(q -> m.notifyAck(q, "abort", _ -> true)).toList();
    };
  }

  private List<Wait> lookUp() {
    var reason =
        world.mds(topic.at()).state() == State.ACTIVE
            ? Continuations.NO_CONTEXT
            : "the importer declined the import but kept its entry; " + Continuations.NO_CONTEXT;
    return new Continuations(world)
        .waits(
            topic,
            c ->
                c instanceof Context.ResumeExportDiscover(var from, var message)
                    && from.equals(topic.peer())
                    && m.is(message.dir(), message.tid()),
            new Wait(topic, "a lookup of the inode of " + topic.dir(), this::cancel, reason));
  }

  private Wait prep() {
    return fromExporter(
        "MExportDirPrep",
        x -> x instanceof Message.MExportDirPrep it && it.dir().equals(topic.dir()));
  }

  private List<Wait> bounds() {
    return new Continuations(world)
        .waits(
            topic,
            c ->
                c instanceof Context.ResumeExportPrep(var from, var message)
                    && from.equals(topic.peer())
                    && m.is(message.dir(), message.tid()),
            "replicas of the subtree's bounds");
  }

  /// Returns the wait for `MExportDir`. With `mds_inject_migrator_session_race` set, the importer
  /// defers that message until a client connects.
  private Wait subtree() {
    Predicate<Message> subtree =
        x -> x instanceof Message.MExportDir it && it.dir().equals(topic.dir());
    Predicate<Context> deferred =
        c -> c instanceof Context.RetryExportDir(_, var it) && m.is(it.dir(), it.tid());
    return m.reply(
        topic.peer(),
        world.model().rules().settings().injectSessionRace()
            ? "MExportDir, which is deferred until a client connects"
            : "MExportDir",
        subtree,
        _ -> false,
        () -> new Continuations(world).blocker(topic, deferred).or(this::exporter));
  }

  private Wait durable() {
    return m.durable(
        "its EImportStart to be durable",
        e -> e instanceof Entry.EImportStart it && it.dir().equals(topic.dir()));
  }

  /// Returns the wait of an ambiguous import, whose exporter was lost before its finish arrived.
  private Wait resolve() {
    var resolves = new Resolves(world);
    return new Wait(
        topic,
        "r%s's MMDSResolve, which settles the ambiguous import".formatted(topic.peer()),
        () -> resolves.resolve(topic.at(), topic.peer()),
        () ->
            resolves.silence(topic.at(), topic.peer(), Message.MMDSResolve.class)
                + world
                    .history()
                    .fate(topic.peer(), topic.at(), this::isFinish)
                    .map(fate -> "; " + fate)
                    .orElse(""));
  }

  private boolean isFinish(Message message) {
    return message instanceof Message.MExportDirFinish it && it.dir().equals(topic.dir());
  }

  private boolean isLastFinish(Message message) {
    return isFinish(message) && message instanceof Message.MExportDirFinish it && it.last();
  }

  private Wait fromExporter(String name, Predicate<Message> wanted) {
    return m.reply(topic.peer(), name, wanted, _ -> false, this::exporter);
  }

  /// Returns a dependency on the matching export or, if the peer has none, on its cancel.
  private Optional<Blocker> exporter() {
    var peer = topic.peer();
    var entry = world.mds(peer).exports().get(topic.dir());
    return world.isKnown(peer, topic.at()) && entry.exists(e -> m.isOtherEnd(e.peer(), e.tid()))
        ? cancel().or(() -> Exports.of(world, peer, topic.dir()).task().blocker())
        : cancel();
  }

  private Optional<Blocker> cancel() {
    return world.inFlight(
        topic.peer(),
        topic.at(),
        x -> x instanceof Message.MExportDirCancel it && m.is(it.dir(), it.tid()));
  }
}
