package tern.kernel.exporting;

import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.cache.Authority.isInodeAuth;
import static tern.kernel.cache.Freezing.authPinAll;
import static tern.kernel.cache.Freezing.isFrozenRoot;
import static tern.kernel.cache.Freezing.isInodeFrozen;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Flush;
import tern.kernel.KillPoint;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.Waiter;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.Discovery;
import tern.kernel.cache.FastPaths;
import tern.kernel.cache.Tree;
import tern.kernel.session.Flushing;

/// The exporter's step from `FREEZING` to `PREPPING`.
public final class Prep {
  private Prep() {}

  /// Continues an export whose subtree has frozen. The export takes its locks again, and is
  /// cancelled if it would have to wait for one. It then sends the importer replicas of the paths
  /// down to the nested subtree roots, and starts to flush the client sessions. TLA+:
  /// `ExportFrozen`. Ceph: `Migrator::export_frozen`.
  public static Step exportFrozen(Step t, Context.ExportFrozen c) {
    if (!ExportAttempt.isCurrent(t.mds(), c.dir(), c.tid())) {
      return t;
    }
    return switch (t.mds().exportOf(c.dir())) {
      case Export.Freezing e -> frozen(t, c.dir(), e);
      case Export.Locking _, Export.Discovering _, Export.Notified _ ->
          t.die(Assertion.ExportFrozenState);
    };
  }

  private static Step frozen(Step t, Dir d, Export.Freezing e) {
    var m = t.mds();
    if (!isFrozenRoot(m, d)) {
      return t.die(Assertion.ExportFrozenRoot);
    }
    if (Flushing.awaitsConnection(t, withCaps(t, d))) {
      return t.waitFor(Waiter.On.Connection, TreeSet.of(d), new Context.ExportFrozen(d, e.tid()));
    }
    boolean inodeFrozen = isInodeAuth(t.tree(), m, d) && isInodeFrozen(t.tree(), m, d);
    return inodeFrozen || !Locks.blocked(t, d).isEmpty()
        ? Cancel.exportTryCancel(t, d, true)
        : prep(t, d, e);
  }

  /// Returns the dirfrags of the subtree at `d` on whose files clients have caps.
  private static TreeSet<Dir> withCaps(Step t, Dir d) {
    var all = t.mds().sessionMap().caps().keysIterator();
    return TreeSet.ofAll(all.filter(x -> FastPaths.isInSubtree(t.tree(), t.mds(), d, x)));
  }

  /// Moves a frozen export to `PREPPING`. Sends the importer the prep message, with replicas of the
  /// paths down to the nested subtree roots, and starts to flush the client sessions. TLA+: `Prep`.
  private static Step prep(Step t, Dir d, Export.Freezing e) {
    var m = t.mds();
    var bounds = bounds(t.tree(), m, d);
    var spine = between(t.tree(), d, bounds);
    var bystanders = Warn.bystanders(t, d, e.peer());
    TreeSet<Dir> pins =
        isInodeAuth(t.tree(), m, d) ? TreeSet.of(t.tree().parentOf(d)) : TreeSet.empty();
    var prepping = new Export.Prepping(e.peer(), e.tid(), pins, TreeSet.empty(), TreeSet.empty());
    var itself = new DirAuth(m.rank(), m.rank());
    var checked = t.check(m.dirfrag(d).dirAuth().equals(itself), Assertion.ExportFrozenAuth);
    return authPinAll(checked, pins)
        .foldDown(bounds, (x, b) -> x.with(y -> y.withDirfrag(b, f -> f.flag(Flag.EXPORTBOUND))))
        .foldDown(spine.add(d), (x, y) -> Discovery.replicateDir(x, y, e.peer()))
        .with(x -> x.withExport(d, prepping))
        .then(x -> x.send(e.peer(), exportDirPrep(x.mds(), d, e, bounds, bystanders, spine)))
        .killAt(KillPoint.ExportPrepSent)
        .then(x -> flushClientSessions(x, d, prepping));
  }

  /// Returns the dirfrags strictly between the subtree root `d` and its bounds (nested subtree
  /// roots). TLA+: `Between`.
  private static TreeSet<Dir> between(Tree tree, Dir d, TreeSet<Dir> bounds) {
    return bounds.foldLeft(TreeSet.empty(), (all, b) -> all.addAll(tree.way(d, b).init()));
  }

  private static Message exportDirPrep(
      Mds m,
      Dir d,
      Export.Freezing e,
      TreeSet<Dir> bounds,
      TreeSet<Rank> bystanders,
      TreeSet<Dir> spine) {
    var trace =
        spine.foldLeft(
            TreeMap.<Dir, Integer>empty(), (all, x) -> all.put(x, nonceOf(m, x, e.peer())));
    return new Message.MExportDirPrep(
        d, e.tid(), bounds, bystanders, nonceOf(m, d, e.peer()), trace);
  }

  private static int nonceOf(Mds m, Dir d, Rank holder) {
    return m.dirfrag(d).replicas().get(holder).get();
  }

  /// Asks each client with caps in the subtree to confirm that it has received all earlier messages
  /// (a flush). Until the flush ends, the export's `warningAckWaiting` contains the placeholder
  /// [Rank#NONE]. A model can also declare caps without modelling their clients; flushing those
  /// sends no message and only delays the export. TLA+: `FlushClientSessions`. Ceph:
  /// `Server::flush_client_sessions`, `Migrator::get_export_client_set`.
  private static Step flushClientSessions(Step t, Dir d, Export.Prepping e) {
    var files = withCaps(t, d);
    if (!Flushing.haveSessions(t, files)) {
      return t.die(Assertion.FlushClientSessionsSession);
    }
    boolean others = t.rules().caps().exists(x -> FastPaths.isInSubtree(t.tree(), t.mds(), d, x));
    var asked = Flushing.asked(t, files);
    if (!others && asked.isEmpty()) {
      return t;
    }
    var waiting = t.with(m -> m.withExport(d, e.withWarningAckWaiting(TreeSet.of(Rank.NONE))));
    var taking =
        asked.isEmpty()
            ? waiting.with(m -> m.withFlushes(m.flushes().add(new Flush(d, e.tid()))))
            : waiting;
    return asked.foldLeft(taking, (x, c) -> Flushing.flushSession(x, c, d, e.tid()));
  }

  /// Ends the oldest flush of client sessions for the export of `d`, once all clients with caps in
  /// the subtree have acknowledged it. TLA+: `ExportSessionsFlushed`. Ceph:
  /// `Migrator::export_sessions_flushed`.
  public static Transition exportSessionsFlushed(Turn turn, Dir d) {
    return turn.when("flushes # {}", m -> m.flushes().exists(f -> f.dir().equals(d)))
        .act(t -> {
          // The flushes of one dirfrag are sorted by export attempt id, so this finds the oldest.
          var flush = t.mds().flushes().find(f -> f.dir().equals(d)).get();
          return sessionsFlushed(
              t.with(m -> m.withFlushes(m.flushes().remove(flush))), d, flush.tid());
        });
  }

  /// Continues attempt `tid` to export `d` after its client sessions have been flushed. Does
  /// nothing if that attempt has ended or is being cancelled. TLA+: `SessionsFlushed`.
  private static Step sessionsFlushed(Step t, Dir d, int tid) {
    if (!ExportAttempt.isCurrent(t.mds(), d, tid)) {
      return t;
    }
    return switch (t.mds().exportOf(d)) {
      case Export.Prepping e -> flushed(t, d, e);
      case Export.Warning e -> flushed(t, d, e);
      case Export.Cancelling _ -> t;
      case Export.Locking _,
          Export.Freezable _,
          Export.Exporting _,
          Export.LoggingFinish _,
          Export.Notifying _ ->
          t.die(Assertion.ExportSessionsFlushedState);
    };
  }

  private static Step flushed(Step t, Dir d, Export.Warned e) {
    var waiting = e.warningAckWaiting();
    var flushed = e.withWarningAckWaiting(waiting.remove(Rank.NONE));
    return Warn.goWhenWarned(
        t.check(waiting.contains(Rank.NONE), Assertion.ExportSessionsFlushedNone)
            .with(m -> m.withExport(d, flushed)),
        d);
  }
}
