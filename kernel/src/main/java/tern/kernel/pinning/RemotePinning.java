package tern.kernel.pinning;

import static tern.kernel.cache.Authority.inodeAuthority;
import static tern.kernel.cache.Authority.isInodeAuth;
import static tern.kernel.cache.Freezing.authPinOn;
import static tern.kernel.cache.Freezing.authUnpinAll;
import static tern.kernel.cache.Freezing.authUnpinOn;
import static tern.kernel.cache.Freezing.canAuthPin;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;

/// Acquires and releases the auth pins that an export needs at other ranks.
///
/// TLA+: module `RemotePinning`.
public final class RemotePinning {
  private RemotePinning() {}

  /// Asks the authorities of the inodes in `wanted` for auth pins on them, with one message to each
  /// rank. Each message also lists the pins that the export already holds at that rank. TLA+:
  /// `AskOwners`. Ceph: `Locker::acquire_locks`.
  ///
  /// @param d the root of the subtree to export
  /// @param wanted the inodes to pin, all of which belong to other ranks
  /// @param noted stores the updated [Remote] in the export
  public static Step askOwners(
      Step t, Dir d, int tid, Remote remote, TreeSet<Dir> wanted, Noting noted) {
    boolean theirs = remote.pinned().forAll(at -> at._2.forAll(x -> owner(t, x).equals(at._1)));
    var owners = TreeSet.ofAll(wanted.toVector().map(x -> owner(t, x)));
    var asking = remote;
    var asked = t.check(theirs, Assertion.AcquireLocksRemotePin);
    for (var q : owners) {
      var wants = wanted.filter(x -> owner(t, x).equals(q)).addAll(remote.pinnedAt(q));
      asking = asking.asking(q, wants);
      asked =
          noted
              .note(
                  asked.check(!remote.waitingOnSlave().contains(q), Assertion.AcquireLocksWaiting),
                  asking)
              .send(q, new Message.MMDSExportAuthPin(d, tid, wants));
    }
    return asked;
  }

  /// A callback that stores in an export the updated record ([Remote]) of its auth pins at other
  /// ranks.
  @FunctionalInterface
  public interface Noting {
    /// Stores `remote` in the export that is requesting the auth pins, and returns the updated
    /// step.
    Step note(Step t, Remote remote);
  }

  private static Rank owner(Step t, Dir x) {
    return inodeAuthority(t.tree(), t.mds(), x).first();
  }

  /// Ends the internal request through which an export holds auth pins. Drops its pins at this
  /// rank, and asks each rank that has replied to drop the pins held there. TLA+: `RequestCleanup`.
  /// Ceph: `MDCache::request_cleanup`.
  public static Step requestCleanup(Step t, Dir d, int tid, TreeSet<Dir> pins, Remote remote) {
    return authUnpinAll(
        t.sendAll(
            TreeSet.ofAll(remote.pinned().keySet()), new Message.MMDSExportRequestFinish(d, tid)),
        pins);
  }

  /// Ends the internal request for auth pins that belonged to a finished or cancelled export. If
  /// some rank has yet to reply, the request is instead kept as an [AbortedRequest] until all have
  /// replied. TLA+: `RequestKill`. Ceph: `MDCache::request_kill`.
  public static Step requestKill(Step t, Dir d, int tid, TreeSet<Dir> pins, Remote remote) {
    return remote.waitingOnSlave().isEmpty()
        ? requestCleanup(t, d, tid, pins, remote)
        : with(
            t, all -> all.abort(tid, new AbortedRequest(d, pins, remote.withAborted(), Rank.NONE)));
  }

  /// Ends the [AbortedRequest] with this id, if there is one and no reply is outstanding. TLA+:
  /// `KillAborted`. Ceph: `Migrator::dispatch_export_dir`.
  public static Step killAborted(Step t, int tid) {
    return t.mds()
        .remoteRequests()
        .aborted()
        .get(tid)
        .filter(request -> request.remote().waitingOnSlave().isEmpty())
        .map(request ->
            requestCleanup(
                with(t, all -> all.withAborted(all.aborted().remove(tid))),
                request.dir(),
                tid,
                request.pins(),
                request.remote()))
        .getOrElse(t);
  }

  /// Handles another rank's request for auth pins for an export. Either grants all of them, or
  /// refuses and also withdraws the pins already granted to that export. It never waits for a
  /// subtree to unfreeze. TLA+: `HandleExportAuthPin`. Ceph: `Server::handle_slave_auth_pin`.
  public static Step handleExportAuthPin(Step t, Rank from, Message.MMDSExportAuthPin message) {
    var m = t.mds();
    int tid = message.tid();
    var has = m.remoteRequests().grantedTo(from, tid);
    boolean isHere = message.wants().forAll(m.inodes()::containsKey);
    var refused = message.wants().find(x -> !isInodeAuth(t.tree(), m, x) || !isFree(t, has, x));
    boolean fails = m.readonly() || !isHere || refused.isDefined();
    boolean blocks = !m.readonly() && isHere && refused.exists(x -> isInodeAuth(t.tree(), m, x));
    var decided =
        fails
            ? endSlaveRequest(t, from, tid)
            : message
                .wants()
                .removeAll(has)
                .foldLeft(t, (x, d) -> grant(x, new Grant(from, tid, d)));
    return decided.then(x ->
        x.send(
            from,
            new Message.MMDSExportAuthPinAck(
                message.dir(),
                tid,
                x.mds().remoteRequests().grantedTo(from, tid),
                blocks,
                m.readonly())));
  }

  private static boolean isFree(Step t, TreeSet<Dir> has, Dir x) {
    return has.contains(x) || canAuthPin(t.mds(), t.tree().parentOf(x));
  }

  /// Drops the auth pins granted to another rank's request, which has ended. TLA+:
  /// `HandleExportRequestFinish`. Ceph: `Server::handle_slave_request`, `MDCache::request_finish`.
  public static Step handleExportRequestFinish(
      Step t, Rank from, Message.MMDSExportRequestFinish message) {
    return endSlaveRequest(t, from, message.tid());
  }

  /// Drops the auth pins granted to all requests of a rank that has failed or stopped. TLA+:
  /// `EndSlaveRequestsOf`. Ceph: `MDCache::handle_mds_failure`.
  public static Step endSlaveRequestsOf(Step t, Rank who) {
    return t.mds()
        .remoteRequests()
        .tidsOf(who)
        .foldLeft(t, (x, tid) -> x.then(y -> endSlaveRequest(y, who, tid)));
  }

  /// Drops the auth pins that this rank has granted to export attempt `tid` of rank `from`. TLA+:
  /// `EndSlaveRequest`.
  private static Step endSlaveRequest(Step t, Rank from, int tid) {
    return t.foldDown(
        t.mds().remoteRequests().grantedTo(from, tid),
        (x, d) ->
            authUnpinOn(
                with(x, all -> all.withdraw(new Grant(from, tid, d))), x.tree().parentOf(d)));
  }

  private static Step grant(Step t, Grant pin) {
    return authPinOn(with(t, all -> all.grant(pin)), t.tree().parentOf(pin.dir()));
  }

  /// Stops each [AbortedRequest] from waiting for a reply from the failed rank `who`. A request
  /// that has no other reply outstanding continues when `who` is active again. TLA+: `ForgetSlave`.
  /// Ceph: `MDCache::handle_mds_failure`.
  public static Step forgetSlave(Step t, Rank who) {
    return with(t, all -> all.withAborted(all.aborted().mapValues(r -> without(r, who))));
  }

  private static AbortedRequest without(AbortedRequest request, Rank who) {
    if (!request.remote().waitingOnSlave().contains(who)) {
      return request;
    }
    var less = request.withRemote(request.remote().without(who));
    return less.remote().waitingOnSlave().isEmpty() ? less.withAwaited(who) : less;
  }

  /// Queues a retry of each aborted request that waited for one of `ranks` to become active again.
  /// TLA+: `RetryAborted`. Ceph: `MDSRank::handle_mds_recovery`.
  public static Step retryAborted(Step t, TreeSet<Rank> ranks) {
    return t.mds()
        .remoteRequests()
        .aborted()
        .filterValues(request -> ranks.contains(request.awaited()))
        .foldLeft(t, (x, entry) -> retry(x, entry._1, entry._2));
  }

  private static Step retry(Step t, int tid, AbortedRequest request) {
    return with(t, all -> all.abort(tid, request.withAwaited(Rank.NONE)))
        .queue(Vector.of(new Context.DispatchExportDir(request.dir(), tid, 0)));
  }

  private static Step with(Step t, UnaryOperator<RemoteRequests> change) {
    return t.with(m -> with(m, change));
  }

  private static Mds with(Mds m, UnaryOperator<RemoteRequests> change) {
    return m.withRemoteRequests(change.apply(m.remoteRequests()));
  }
}
