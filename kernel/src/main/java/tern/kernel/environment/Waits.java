package tern.kernel.environment;

import static tern.kernel.cache.Freezing.freezeRoot;
import static tern.kernel.cache.Freezing.isFrozen;

import io.vavr.collection.TreeSet;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.Waiter.On;

/// Client requests that keep an auth pin while they wait for another subtree at this rank to
/// unfreeze.
///
/// TLA+: module `Requesting`.
public final class Waits {
  private Waits() {}

  /// Suspends a client request until dirfrag `x`, which this rank owns and has frozen, is unfrozen.
  /// While it waits, the request keeps its auth pin on dirfrag `d`. Everywhere else in Ceph, a
  /// request drops its pins before it waits for a frozen subtree. TLA+: `WaitWithPin`. Ceph:
  /// `Server::validate_dentry_dir`, `Server::try_open_auth_dirfrag`.
  public static Transition waitWithPin(Turn turn, Dir d, Dir x) {
    return RemotePins.wanting(turn, d, x)
        .when("d \\in m.clientPins", m -> m.clientPins().contains(d))
        .when("IsKeptFrom(m, x)", m -> isKeptFrom(m, x))
        .act(t ->
            awaitThaw(
                t.with(m ->
                    m.withClientPins(m.clientPins().remove(d))
                        .withRequests(m.requests().put(d, m.rank()))),
                d,
                x));
  }

  /// Retries a client request that waited for a subtree to unfreeze. If the subtree is frozen
  /// again, the request waits again. Otherwise the model ends the request; in Ceph it would
  /// complete, be forwarded, or drop its auth pin and wait. TLA+: `RetryRequest`. Ceph:
  /// `C_MDS_RetryRequest`.
  public static Step retryRequest(Step t, Context.RetryRequest c) {
    return isKeptFrom(t.mds(), c.want())
        ? awaitThaw(t, c.dir(), c.want())
        : RemotePins.end(t, c.dir());
  }

  /// Suspends a client request until the subtree that contains `x` unfreezes. The request is
  /// identified by `d`, the dirfrag that it has auth-pinned. TLA+: `AwaitThaw`.
  private static Step awaitThaw(Step t, Dir d, Dir x) {
    return t.waitFor(
        On.Unfreeze, TreeSet.of(freezeRoot(t.mds(), x)), new Context.RetryRequest(d, x));
  }

  /// Whether this rank owns dirfrag `x` and has frozen it, so that a request for `x` must wait.
  /// TLA+: `IsKeptFrom`.
  private static boolean isKeptFrom(Mds m, Dir x) {
    return m.holds(x) && m.dirfrag(x).auth() && isFrozen(m, x);
  }
}
