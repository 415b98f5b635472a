package tern.kernel.environment;

import static tern.kernel.cache.Freezing.authPinOn;
import static tern.kernel.cache.Freezing.authUnpinOn;
import static tern.kernel.cache.Freezing.canAuthPin;
import static tern.kernel.cache.Freezing.freezeRoot;
import static tern.kernel.cache.Freezing.isFreezing;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Rules.Request;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Authority;
import tern.kernel.exporting.Export;

/// Client requests that hold an auth pin at this rank and ask another rank for a second one.
///
/// TLA+: module `Requesting`.
public final class RemotePins {
  private RemotePins() {}

  /// Starts a client request that needs auth pins at two ranks. It pins dirfrag `d` at this rank,
  /// and asks the authority of dirfrag `x` to pin `x`. TLA+: `BeginRequest`. Ceph:
  /// `Locker::acquire_locks`.
  public static Transition beginRequest(Turn turn, Dir d, Dir x) {
    var rules = turn.rules();
    return wanting(turn, d, x)
        .when("d \\in Held(m)", m -> m.holds(d))
        .when("CanAuthPin(m, d)", m -> canAuthPin(m, d))
        .when("x \\in Held(m)", m -> m.holds(x))
        .when("~IsAmbiguous(owner)", m -> !Authority.authorityOf(rules.tree(), m, x).isAmbiguous())
        .when(
            "owner[1] \\in Ranks \\ {r}",
            m -> {
              var owner = Authority.authorityOf(rules.tree(), m, x).first();
              return owner.isSomebody() && !owner.equals(m.rank());
            })
        .act(t -> {
          var owner = Authority.authorityOf(t.tree(), t.mds(), x).first();
          return authPinOn(t.with(m -> m.withRequests(m.requests().put(d, owner))), d)
              .send(owner, new Message.MMDSSlaveAuthPin(d, x));
        });
  }

  /// Adds to `turn` the preconditions for a client request that auth-pins `d` and then needs an
  /// auth pin on `x`. The model must declare such a request, and no other waiting request may have
  /// pinned `d`. TLA+: `MayWant`.
  static Turn wanting(Turn turn, Dir d, Dir x) {
    var requests = turn.rules().requests();
    return turn.serving()
        .when("<<r, d, x>> \\in Tree.requests", m -> requests.contains(new Request(m.rank(), d, x)))
        .when("d \\notin DOMAIN mds[r].requests", m -> !m.requests().containsKey(d));
  }

  /// Grants another rank's request for an auth pin, or makes it wait until the subtree unfreezes.
  /// An export that is still freezing records that it blocks a remote request. TLA+:
  /// `HandleSlaveAuthPin`. Ceph: `Server::handle_slave_auth_pin`.
  public static Step handleSlaveAuthPin(Step t, Rank from, Message.MMDSSlaveAuthPin message) {
    var m = t.mds();
    var x = message.want();
    if (!m.holds(x) || !m.dirfrag(x).auth() || !m.dirfrag(x).inFreeze()) {
      return t.send(from, new Message.MMDSSlaveAuthPinAck(message.dir(), x));
    }
    var root = freezeRoot(m, x);
    var noted = isFreezing(m, x) ? exportFreezeIncNumWaiters(t, root) : t;
    return noted.waitFor(
        On.Unfreeze, TreeSet.of(root), new Context.RetrySlaveAuthPin(from, message));
  }

  /// Records that the freezing subtree at `root` blocks another rank's request. Asserts that the
  /// subtree is being exported. Ceph: `Migrator::export_freeze_inc_num_waiters`.
  private static Step exportFreezeIncNumWaiters(Step t, Dir root) {
    return t.check(t.mds().exports().containsKey(root), Assertion.ExportFreezeIncNumWaiters)
        .with(m -> withRemoteWaiter(m, root));
  }

  /// Records in the export of `d` that the subtree, which is still freezing, blocks another rank's
  /// request.
  static Mds withRemoteWaiter(Mds m, Dir d) {
    return m.exportOf(d) instanceof Export.Freezable e
        ? m.withExport(d, e.withRemoteWaiters(true))
        : m;
  }

  /// Retries a request for an auth pin after the subtree has unfrozen, unless its sender is down or
  /// has restarted. TLA+: `RetrySlaveAuthPin`. Ceph: `C_MDS_RetryRequest`.
  public static Step retrySlaveAuthPin(Step t, Context.RetrySlaveAuthPin c) {
    var map = t.mds().map();
    boolean up = map.isUp(c.from()) && map.incarnationOf(c.from()) == c.message().sender();
    return up ? handleSlaveAuthPin(t, c.from(), c.message()) : t;
  }

  /// Handles another rank's reply to a client request that asked it for an auth pin. The model ends
  /// the request whatever the reply says: in Ceph the request would either have the pin now, or
  /// start again at another rank. TLA+: `HandleSlaveAuthPinAck`. Ceph:
  /// `Server::handle_slave_auth_pin_ack`.
  public static Step handleSlaveAuthPinAck(Step t, Rank from, Message.MMDSSlaveAuthPinAck message) {
    return t.mds().requests().get(message.dir()).contains(from) ? end(t, message.dir()) : t;
  }

  /// Ends the client requests that wait for a rank that has failed or stopped; in Ceph they start
  /// again. TLA+: `EndRequestsTo`.
  public static Step endRequestsTo(Step t, Rank who) {
    var theirs = TreeSet.ofAll(t.mds().requests().filterValues(who::equals).keySet());
    return t.foldDown(theirs, RemotePins::end);
  }

  /// Ends the waiting client request that has auth-pinned `d`, and drops that pin. TLA+:
  /// `EndRequest`.
  static Step end(Step t, Dir d) {
    return authUnpinOn(t.with(m -> m.withRequests(m.requests().remove(d))), d);
  }
}
