package tern.kernel.exporting;

import static tern.kernel.cache.Freezing.authPinAll;
import static tern.kernel.cache.Freezing.authPinOn;
import static tern.kernel.cache.Freezing.authUnpinAll;
import static tern.kernel.cache.Freezing.canAuthPin;
import static tern.kernel.cache.Freezing.freezeTree;
import static tern.kernel.cache.Freezing.isFreezing;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.KillPoint;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.pinning.AbortedRequest;
import tern.kernel.pinning.Remote;
import tern.kernel.pinning.RemotePinning;
import tern.kernel.queue.ExportQueue;
import tern.kernel.queue.Split;

/// The exporter's first steps: it acquires its locks (`LOCKING`) and contacts the importer
/// (`DISCOVERING`).
public final class Dispatch {
  /// The retry limit for an export that waits for the MDS map to list its importer as an export
  /// target. The export is cancelled if its retry count exceeds this limit.
  private static final int LOOKS_FOR_TARGET = 3;

  private Dispatch() {}

  /// Continues an export in `LOCKING`. If the export gets all its locks, it contacts the importer
  /// and starts to freeze the subtree. Otherwise it waits or is cancelled. TLA+:
  /// `DispatchExportDir`. Ceph: `Migrator::dispatch_export_dir`.
  public static Step dispatchExportDir(Step t, Context.DispatchExportDir c) {
    if (!ExportAttempt.isCurrent(t.mds(), c.dir(), c.tid())) {
      return RemotePinning.killAborted(t, c.tid());
    }
    return switch (t.mds().exportOf(c.dir())) {
      case Export.Locking e -> look(t, c, e);
      case Export.Freezable _, Export.Notified _ -> t.die(Assertion.DispatchExportDirState);
    };
  }

  /// Retries the exports that wait for the lock on the inode of `d`, which has just been released.
  /// They run in this step, without passing through the queue of continuations. Only exports wait
  /// for locks. TLA+: `FinishWaiters`. Ceph: `SimpleLock::finish_waiters`.
  public static Step finishWaiters(Step t, Dir d) {
    return finishWaiters(t, On.Lock, d);
  }

  /// Retries the exports that wait for the lock `on` of the inode of `d`, in this step.
  public static Step finishWaiters(Step t, On on, Dir d) {
    var parts = t.mds().waiting().partition(w -> w.waits(on, d));
    return parts._1.foldLeft(
        t.with(m -> m.withWaiting(parts._2)),
        (x, w) -> x.then(y -> dispatchExportDir(y, (Context.DispatchExportDir) w.context())));
  }

  /// Records another rank's reply to an export's request for auth pins, and retries the export once
  /// all ranks have replied. TLA+: `HandleExportAuthPinAck`. Ceph:
  /// `Server::handle_slave_auth_pin_ack`.
  public static Step handleExportAuthPinAck(
      Step t, Rank from, Message.MMDSExportAuthPinAck message) {
    var d = message.dir();
    int tid = message.tid();
    var m = t.mds();
    if (ExportAttempt.isCurrent(m, d, tid) && m.exportOf(d) instanceof Export.Requested e) {
      return answered(
          t, from, message, e.remote(), remote -> m.withExport(d, e.withRemote(remote)));
    }
    return switch (m.remoteRequests().aborted().get(tid).getOrNull()) {
      case null -> t.die(Assertion.RequestGet);
      case AbortedRequest request ->
          answered(
              t,
              from,
              message,
              request.remote(),
              remote ->
                  m.withRemoteRequests(m.remoteRequests().abort(tid, request.withRemote(remote))));
    };
  }

  private static Step answered(
      Step t,
      Rank from,
      Message.MMDSExportAuthPinAck message,
      Remote remote,
      Function<Remote, Mds> noted) {
    var answered =
        remote.answered(from, message.pinned(), message.wouldblock() || message.readonly());
    var next =
        t.check(remote.waitingOnSlave().contains(from), Assertion.HandleSlaveAuthPinAckWaiting)
            .with(_ -> noted.apply(answered));
    return answered.waitingOnSlave().isEmpty()
        ? next.then(x ->
            dispatchExportDir(
                x, new Context.DispatchExportDir(message.dir(), message.tid(), /* count= */ 0)))
        : next;
  }

  /// Dispatches a current export. If the export cannot start, Reef cancels it at once, whereas
  /// Nautilus first waits for the export target and for the commit of the directory. TLA+:
  /// `DispatchExport`.
  private static Step look(Step t, Context.DispatchExportDir c, Export.Locking e) {
    var m = t.mds();
    var d = c.dir();
    boolean cannotStart = e.remote().aborted() || m.dirfrag(d).inFreeze();
    if (cannotStart && t.rules().reef()) {
      return Cancel.exportTryCancel(t, d, true);
    }
    if (!m.map().targetsOf(m.rank()).contains(e.peer())) {
      return awaitTarget(t, d, e, c.count());
    }
    if (m.uncommitted().contains(d)) {
      return t.waitFor(On.Created, TreeSet.of(d), again(d, e, 1));
    }
    return cannotStart ? Cancel.exportTryCancel(t, d, true) : acquireLocks(t, d, e);
  }

  /// Suspends an export until the next MDS map, because the current map does not list the importer
  /// as an export target. While it waits, the export drops the auth pins that it took for its
  /// locks. If it has already waited four times, it is cancelled instead. TLA+: `AwaitTarget`.
  private static Step awaitTarget(Step t, Dir d, Export.Locking e, int count) {
    if (count > LOOKS_FOR_TARGET) {
      return Cancel.exportTryCancel(t, d, true);
    }
    return waitUnpinned(t, d, e, On.Map, d, again(d, e, count + 1));
  }

  /// Drops the auth pins that an export has taken for its locks, and schedules `context` to run
  /// when the condition `on` is signalled for dirfrag `where`. TLA+: `WaitUnpinned`.
  private static Step waitUnpinned(
      Step t, Dir d, Export.Locking e, On on, Dir where, Context context) {
    return authUnpinAll(t.with(m -> m.withExport(d, e.withPins(TreeSet.empty()))), e.pins())
        .waitFor(on, TreeSet.of(where), context);
  }

  /// Acquires an export's auth pins and then its locks. The export is cancelled if an auth pin at
  /// this rank is not available. If client requests hold some of the locks, the export waits for
  /// the first of them. If such a lock is on a replica of an inode, the export first waits for that
  /// inode to have a single authority, and asks that authority for an auth pin. If a lock that
  /// needs no pin is busy, the export drops its local pins and waits. TLA+: `AcquireLocks`. Ceph:
  /// `Locker::acquire_locks`.
  private static Step acquireLocks(Step t, Dir d, Export.Locking e) {
    var missing = Locks.pinSet(t, d).removeAll(e.pins());
    if (missing.exists(p -> !canAuthPin(t.mds(), p))) {
      return Cancel.exportTryCancel(t, d, true);
    }
    var pinned = e.withPins(e.pins().addAll(missing));
    var held = authPinAll(t, missing).with(m -> m.withExport(d, pinned));
    var wanted = Locks.wanted(t, d, e.remote());
    var unclear = wanted.filter(x -> Locks.isUnclear(t, x));
    if (!unclear.isEmpty()) {
      var root = Authority.subtreeRoot(t.tree(), t.mds(), t.tree().parentOf(unclear.head()));
      return waitUnpinned(t, d, e, On.SingleAuth, root, again(d, e, 0));
    }
    if (!wanted.isEmpty()) {
      return RemotePinning.askOwners(
          held,
          d,
          e.tid(),
          e.remote(),
          wanted,
          (x, remote) -> x.with(m -> m.withExport(d, pinned.withRemote(remote))));
    }
    var busy = Locks.blocked(t, d);
    boolean scatters = t.mds().remoteRequests().scatters().containsKey(d);
    if (scatters && Locks.mustPin(t, d, busy).isEmpty()) {
      return held.waitFor(On.Scatter, TreeSet.of(d), again(d, e, 0));
    }
    if (busy.isEmpty()) {
      return locked(held, d, pinned);
    }
    var awaited = Locks.mustPin(t, d, busy);
    return awaited.isEmpty()
        ? waitUnpinned(held, d, pinned, On.Lock, Locks.firstTried(t, d, busy), again(d, e, 0))
        : held.waitFor(On.Lock, TreeSet.of(awaited.head()), again(d, e, 0));
  }

  /// Decides whether to export a subtree whole or in parts, once the export holds all its locks,
  /// and proceeds accordingly. TLA+: `Locked`.
  private static Step locked(Step t, Dir d, Export.Locking e) {
    var queue = t.mds().exportQueue();
    var split =
        Split.maybeSplitExport(
            new HeldTree(t.rules(), t.mds()), d, queue.maxSize(), queue.isPart(d));
    return t.killAt(KillPoint.ExportLocked)
        .then(x ->
            switch (split) {
              case Split.Whole(var size) -> startDiscover(x, d, e, size);
              case Split.Parts(var dirs) -> splitExport(x, d, e, dirs);
            });
  }

  /// Replaces the export of `d` with a separate export of each of its descendants in `parts`. The
  /// original export is cancelled, and the new ones bypass the checks of [Refusals]. TLA+:
  /// `SplitExport`.
  private static Step splitExport(Step t, Dir d, Export.Locking e, Vector<Dir> parts) {
    int split = t.mds().exportQueue().parents().getOrElse(d, e.tid());
    return parts
        .foldLeft(
            count(t, q -> q.countParts(d, e.peer(), split, parts.size())),
            (x, part) ->
                enterExport(
                    x.check(!part.equals(d), Assertion.DispatchExportDirSelf)
                        .check(
                            y -> !y.mds().exports().containsKey(part),
                            Assertion.DispatchExportDirTwice),
                    part,
                    e.peer(),
                    q -> q.countLocking(part, split)))
        .then(x -> Cancel.exportTryCancel(x, d, true));
  }

  /// Sends the discover message and starts to freeze the whole subtree. The export's own auth pins
  /// keep the freeze from completing yet. TLA+: `StartDiscover`.
  private static Step startDiscover(Step t, Dir d, Export.Locking e, int size) {
    var discovering =
        new Export.Discovering(e.peer(), e.tid(), e.pins(), e.remote(), /* remoteWaiters= */ false);
    var asked =
        count(t, ExportQueue::countLocked)
            .with(m -> m.withExport(d, discovering))
            .send(e.peer(), new Message.MExportDirDiscover(d, e.tid()))
            .killAt(KillPoint.ExportDiscoverSent);
    return freezeTree(count(asked, q -> q.countSize(d, size)), d)
        .check(x -> isFreezing(x.mds(), d), Assertion.DispatchExportDirFrozen)
        .waitFor(On.Frozen, TreeSet.of(d), new Context.ExportFrozen(d, e.tid()));
  }

  private static Step count(Step t, UnaryOperator<ExportQueue> counted) {
    return t.with(m -> m.withExportQueue(counted.apply(m.exportQueue())));
  }

  private static Context again(Dir d, Export e, int count) {
    return new Context.DispatchExportDir(d, e.tid(), count);
  }

  /// Starts an export that [Refusals#mayExport] has allowed. TLA+: `StartExport`. Ceph:
  /// `Migrator::export_dir`.
  public static Step startExport(Step t, Dir d, Rank dest) {
    return enterExport(
        t.check(!dest.equals(t.mds().rank()), Assertion.ExportDirSelf)
            .then(x -> thrash(x, d))
            .check(x -> !x.mds().exports().containsKey(d), Assertion.ExportDirTwice),
        d,
        dest,
        ExportQueue::countLocking);
  }

  /// Makes `d` the root of a separate subtree if Ceph's debug option `mds_thrash_exports` is set.
  /// It does so only if `d` has a child in the same subtree that is neither freezing nor frozen.
  /// The option is meant to make that child a subtree root, but Ceph applies it to `d` instead. `d`
  /// stays a subtree root even if its export fails. TLA+: `Thrash`. Ceph: `mds_thrash_exports`.
  private static Step thrash(Step t, Dir d) {
    var nested = new HeldTree(t.rules(), t.mds()).children(d);
    return t.rules().settings().thrashExports()
            && nested.exists(x -> !t.mds().dirfrag(x).inFreeze())
        ? Authority.adjustSubtreeAuth(
            t.with(m -> m.withDirfrag(d, f -> f.flag(Flag.AUXSUBTREE))),
            d,
            DirAuth.sole(t.mds().rank()))
        : t;
  }

  /// Creates an export in `LOCKING`, auth-pins the subtree's root, and tries to acquire the
  /// export's locks. TLA+: `EnterExport`.
  private static Step enterExport(Step t, Dir d, Rank dest, UnaryOperator<ExportQueue> counted) {
    int tid = t.mds().lastTid() + 1;
    var locking = new Export.Locking(dest, tid, TreeSet.empty());
    return authPinOn(count(t, counted).with(m -> m.withLastTid(tid)), d)
        .with(m -> m.withDirfrag(d, f -> f.flag(Flag.EXPORTING)).withExport(d, locking))
        .then(x -> dispatchExportDir(x, new Context.DispatchExportDir(d, tid, /* count= */ 0)));
  }
}
