package tern.kernel.session;

import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;

/// A rank's reaction to a client being blacklisted, that is, barred from the cluster.
///
/// TLA+: module `Blacklisting`. Ceph: `Server`.
public final class Blacklisting {
  private Blacklisting() {}

  /// Kills the client's session unless an import has marked it, and stops waiting for the client to
  /// reconnect. TLA+: `ApplyBlacklist`. Ceph: `Server::apply_blacklist`.
  public static Transition applyBlacklist(Turn turn, Client c, Input input) {
    return turn.when("IsBlacklisted(clients[c])", _ -> input instanceof Input.Blacklisted)
        .when("MayApplyBlacklist(mds[r], c)", m -> mayApplyBlacklist(m, c))
        .act(t -> bar(t, c));
  }

  /// TLA+: `MayApplyBlacklist`.
  private static boolean mayApplyBlacklist(Mds m, Client c) {
    return !m.sessionMap().blacklist().contains(c)
        && (m.map().isActiveOrStopping(m.rank()) || Reconnecting.mayTick(m, c));
  }

  /// TLA+: `Bar`.
  private static Step bar(Step t, Client c) {
    var listed = Sessions.with(t, map -> map.withBlacklist(map.blacklist().add(c)));
    var killed =
        t.mds().sessionMap().isKillable(c)
            ? Sessions.logEnd(listed, c, Session.State.KILLING)
            : listed;
    return Reconnecting.mayTick(t.mds(), c)
        ? killed.then(x -> Reconnecting.gathered(x, c))
        : killed;
  }
}
