package tern.kernel.importing;

import static tern.kernel.MdsMap.State.STARTING;
import static tern.kernel.MdsMap.State.STOPPED;
import static tern.kernel.cache.Authority.adjustSubtreeAuth;
import static tern.kernel.cache.Authority.verifySubtreeBounds;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.KillPoint;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Waiter.On;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.FastPaths;
import tern.kernel.journal.Entry;
import tern.kernel.session.Caps;
import tern.kernel.session.Sessions;

/// The importer's steps from `PREPPED` through `LOGGINGSTART` to `ACKING`, in which it receives and
/// journals the subtree's data.
public final class Take {
  /// The nonce (version number) of the replica that the exporter keeps.
  private static final int FIRST_NONCE = 1;

  private Take() {}

  /// Handles the message with the subtree's data. If Ceph's debug option
  /// `mds_inject_migrator_session_race` is set, the message first waits until a client without a
  /// session connects. The model assumes that the option is unset by then; otherwise the message
  /// would wait again. TLA+: `HandleExportDir`. Ceph: `Migrator::dispatch`.
  public static Step handleExportDir(Step t, Rank from, Message.MExportDir message) {
    return t.rules().settings().injectSessionRace()
        ? t.waitFor(
            On.Connection, TreeSet.of(message.dir()), new Context.RetryExportDir(from, message))
        : handleDir(t, from, message);
  }

  /// Retries the message that carries a subtree's data, which was put aside until a client
  /// connected. Does nothing if the exporter is down or has restarted. TLA+: `RetryExportDir`.
  /// Ceph: `C_MDS_RetryMessage`.
  public static Step retryExportDir(Step t, Context.RetryExportDir c) {
    var map = t.mds().map();
    boolean up = map.isUp(c.from()) && map.incarnationOf(c.from()) == c.message().sender();
    return up ? handleDir(t, c.from(), c.message()) : t;
  }

  /// Imports the subtree's data and journals it. Afterwards the subtree's authority is ambiguous:
  /// it names this rank first and the exporter second. The import also keeps the sessions of the
  /// subtree's clients from being closed. TLA+: `HandleDir`. Ceph: `Migrator::handle_export_dir`.
  private static Step handleDir(Step received, Rank from, Message.MExportDir message) {
    var t = received.killAt(KillPoint.ImportDirReceived);
    var m = t.mds();
    var d = message.dir();
    if (!m.holds(d)) {
      return t.die(Assertion.HandleExportDirDir);
    }
    if (m.dirfrag(d).auth()) {
      return t.die(Assertion.HandleExportDirAuth);
    }
    if (!m.dirfrag(d).inFreeze()) {
      return t.die(Assertion.HandleExportDirFreeze);
    }
    if (!m.imports().containsKey(d)) {
      return t.die(Assertion.HandleExportDirEntry);
    }
    return switch (m.importOf(d)) {
      case Import.Prepped e -> take(t, e, from, message);
      case Import.Discovering _,
          Import.Discovered _,
          Import.Prepping _,
          Import.LoggingStart _,
          Import.Acking _,
          Import.Finishing _,
          Import.Announcing _,
          Import.Aborting _ ->
          t.die(Assertion.HandleExportDirState);
    };
  }

  private static Step take(Step t, Import.Prepped e, Rank from, Message.MExportDir message) {
    var m = t.mds();
    var d = message.dir();
    if (e.tid() != message.tid()) {
      return t.die(Assertion.HandleExportDirTid);
    }
    if (!e.peer().equals(from)) {
      return t.die(Assertion.HandleExportDirPeer);
    }
    var caps = message.caps();
    var sessions = Sessions.expected(m, Caps.clients(caps));
    var logging = new Import.LoggingStart(e.peer(), e.tid(), e.bounds(), e.bystanders(), caps);
    var mine = adjustSubtreeAuth(t, d, new DirAuth(m.rank(), from));
    var opened =
        decode(mine, from, message, e.bystanders())
            .check(message.bounds().forAll(m::holds), Assertion.HandleExportDirBound);
    var verified = verifySubtreeBounds(opened, d, message.bounds());
    return Caps.pin(Sessions.prepareForceOpenSessions(verified, Caps.clients(caps)), caps)
        .with(x -> x.withImport(d, logging).withImporting(x.importing() + 1))
        .killAt(KillPoint.ImportLoggingStart)
        .submit(new Entry.EImportStart(d, message.bounds(), from, sessions));
  }

  /// Makes the received dirfrags authoritative, and caches the inodes in them. TLA+: `Decode`.
  /// Ceph: `Migrator::decode_import_dir`.
  private static Step decode(
      Step t, Rank from, Message.MExportDir message, TreeSet<Rank> bystanders) {
    var came = message.replicas();
    var unlisted = formerHolders(t, bystanders).add(t.mds().rank());
    return FastPaths.deferToUnfreeze(t.with(m -> takeDirs(m, from, message, unlisted)), came)
        .with(m -> FastPaths.addInodesIn(t.tree(), m, came));
  }

  /// Returns the ranks that the repair `DropStoppedReplicas` removes from imported replica maps. A
  /// starting rank has stopped before, and has no replica yet. A serving rank that is no bystander
  /// has stopped since the prep, or had dropped the subtree's root and so everything in it.
  private static TreeSet<Rank> formerHolders(Step t, TreeSet<Rank> bystanders) {
    var map = t.mds().map();
    if (!t.rules().repairs(Repair.DropStoppedReplicas)) {
      return TreeSet.empty();
    }
    return TreeSet.ofAll(map.state().keysIterator())
        .filter(q ->
            map.stateOf(q) == STOPPED
                || map.stateOf(q) == STARTING
                || (map.isActiveOrStopping(q) && !bystanders.contains(q)));
  }

  /// One imported dirfrag: its previous cache entry, and the data that the exporter sent for it.
  private record Arrival(Dirfrag here, TreeMap<Rank, Integer> holders, boolean empty) {
    /// Returns the dirfrag's new cache entry at the importer, whose replica map omits the ranks
    /// `unlisted`. The entry is authoritative and frozen, even if the dirfrag was not cached
    /// before.
    Dirfrag taken(TreeSet<Rank> unlisted, Rank from, Dir root) {
      var taken =
          here.withFreeze(here.inFreeze() ? here.freeze() : root, true)
              .withAuth(true, holders.removeAll(unlisted).put(from, FIRST_NONCE), 0);
      return empty ? taken.flag(Flag.EMPTY) : taken;
    }
  }

  private static Mds takeDirs(
      Mds m, Rank from, Message.MExportDir message, TreeSet<Rank> unlisted) {
    var unknown = Dirfrag.replica(DirAuth.INHERIT, 0);
    return FastPaths.putAll(
        m,
        message.replicas(),
        (y, holders) ->
            new Arrival(m.cache().getOrElse(y, unknown), holders, message.empty().contains(y)),
        arrival -> arrival.taken(unlisted, from, message.dir()));
  }

  /// Acknowledges an import to the exporter once the import's journal entry is durable. Ceph
  /// Nautilus does not check which attempt the entry belongs to. If the import has been aborted
  /// meanwhile, nothing is acknowledged: the clients' sessions are still opened, but the import no
  /// longer keeps them open. TLA+: `ImportLoggedStart`. Ceph: `Migrator::import_logged_start`.
  public static Step importLoggedStart(Step t, Entry.EImportStart entry) {
    var d = entry.dir();
    var durable = t.replay(entry);
    return t.mds()
        .imports()
        .get(d)
        .fold(() -> aborted(durable, entry), e -> acknowledge(durable, d, e, entry));
  }

  private static Step acknowledge(Step t, Dir d, Import entry, Entry.EImportStart start) {
    return switch (entry) {
      case Import.LoggingStart _
          when t.rules().repairs(Repair.MatchImportStart) && isOfEarlier(t, d) ->
          aborted(t, start);
      case Import.LoggingStart e -> acknowledge(t, d, e, start);
      case Import.Discovering _,
          Import.Discovered _,
          Import.Prepping _,
          Import.Prepped _,
          Import.Acking _,
          Import.Finishing _,
          Import.Announcing _,
          Import.Aborting _ ->
          aborted(t, start);
    };
  }

  private static Step acknowledge(Step t, Dir d, Import.LoggingStart e, Entry.EImportStart start) {
    var acking =
        new Import.Acking(
            e.peer(), e.tid(), e.bounds(), e.bystanders(), e.peerExports(), start.sessions());
    var acknowledged = t.with(m -> m.withImport(d, acking)).killAt(KillPoint.ImportAcking);
    var opened = Sessions.finishForceOpenSessions(acknowledged, start.sessions());
    return opened
        .then(x -> Caps.addImportedCaps(x, Caps.admitted(e.peerExports(), start.sessions())))
        .then(x ->
            x.send(
                start.from(),
                new Message.MExportDirAck(
                    d,
                    e.tid(),
                    Caps.importedCaps(x.mds(), e.peerExports(), start.sessions().keySet()))))
        .killAt(KillPoint.ImportAckSent);
  }

  /// Handles the durable journal entry of an import that has been aborted meanwhile. The client
  /// sessions in the entry are opened anyway, and their import count is decremented.
  private static Step aborted(Step t, Entry.EImportStart start) {
    return Sessions.finishForceOpenSessions(t, start.sessions())
        .then(x -> Abandon.unmarkReversed(x, start.sessions()));
  }

  /// Whether the journal entry that has just become durable belongs to an earlier import of `d`
  /// than the current one. It does if another entry that starts an import of `d` is still pending.
  /// To know this, Ceph would have to store the journal position of each import's entry. TLA+:
  /// `IsOfEarlier`.
  private static boolean isOfEarlier(Step t, Dir d) {
    return t.mds()
        .journal()
        .exists(entry -> entry instanceof Entry.EImportStart start && start.dir().equals(d));
  }
}
