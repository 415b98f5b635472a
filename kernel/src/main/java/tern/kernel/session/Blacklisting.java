package tern.kernel.session;

import io.vavr.collection.TreeSet;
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

  /// Handles the blacklisting of a client. Kills its session, unless an import in progress keeps
  /// the session open, and stops waiting for the client to reconnect. TLA+: `ApplyBlacklist`. Ceph:
  /// `Server::apply_blacklist`.
  public static Transition applyBlacklist(Turn turn, Client c, Input input) {
    return turn.when("IsBlacklisted(clients[c])", _ -> input instanceof Input.Blacklisted)
        .when("MayApplyBlacklist(mds[r], c)", m -> mayApplyBlacklist(m, c))
        .act(t -> bar(t, c));
  }

  /// Whether this rank can learn now that the client is blacklisted. It must not know already, and
  /// must be active, stopping, or waiting for that client to reconnect. TLA+: `MayApplyBlacklist`.
  private static boolean mayApplyBlacklist(Mds m, Client c) {
    return !m.sessionMap().blacklist().contains(c)
        && (m.map().isActiveOrStopping(m.rank()) || Reconnecting.mayTick(m, c));
  }

  /// Adds the client to this rank's blacklist, kills its session if that is allowed, and stops
  /// waiting for the client to reconnect. Reef checks the sessions of all blacklisted clients.
  /// TLA+: `Bar`.
  private static Step bar(Step t, Client c) {
    var listed = Sessions.with(t, map -> map.withBlacklist(map.blacklist().add(c)));
    var checked = t.rules().reef() ? listed.mds().sessionMap().blacklist() : TreeSet.of(c);
    var killed = killAll(listed, checked.filter(t.mds().sessionMap()::isKillable));
    return Reconnecting.mayTick(t.mds(), c)
        ? killed.then(x -> Reconnecting.gathered(x, c))
        : killed;
  }

  /// Kills the sessions of blacklisted clients that an import had kept open, as Reef does with
  /// every OSD map. TLA+: `HandleOsdMap`. Ceph: `MDSRank::handle_osd_map`.
  public static Transition handleOsdMap(Turn turn) {
    return turn.when("Reef", _ -> turn.rules().reef())
        .when("Spared(mds[r]) # {}", m -> !spared(m).isEmpty())
        .when("ServesClients(r)", m -> m.map().isActiveOrStopping(m.rank()))
        .act(t -> killAll(t, spared(t.mds())));
  }

  /// Returns the blacklisted clients whose sessions can be killed. TLA+: `Spared`.
  private static TreeSet<Client> spared(Mds m) {
    return m.sessionMap().blacklist().filter(m.sessionMap()::isKillable);
  }

  private static Step killAll(Step t, TreeSet<Client> clients) {
    return clients.foldLeft(t, (x, c) -> x.then(y -> Sessions.logEnd(y, c, Session.State.KILLING)));
  }
}
