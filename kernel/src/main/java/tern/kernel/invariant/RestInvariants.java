package tern.kernel.invariant;

import io.vavr.collection.Iterator;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Waiter;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.kernel.importing.Import;
import tern.kernel.stopping.Shutdown;

/// The invariants of states in which no fair action is enabled: the protocol must not be stuck.
///
/// [Invariants] states the meaning of each.
public final class RestInvariants {
  private RestInvariants() {}

  static boolean restInv(Model model, Cluster cluster) {
    return !cluster.isAlive()
        || QuietInvariants.isQuiet(cluster)
        || (hasLost(cluster) && cluster.mds().valuesIterator().forAll(RestInvariants::onlyWaits))
        || cluster.mds().valuesIterator().exists(RestInvariants::isInjected)
        || owes(model, cluster);
  }

  static boolean stopEndsInv(Model model, Mds m) {
    return !ServingRanks.isUp(m)
        || m.state() != State.STOPPING
        || Shutdown.mayGiveAway(model.rules(), m);
  }

  /// Whether some rank is failed. If no weakly fair action is enabled, it has no standby.
  private static boolean hasLost(Cluster cluster) {
    return cluster.monitor().map().state().containsValue(State.FAILED);
  }

  /// Whether a rank has no export, and each of its imports only waits to learn its outcome from a
  /// failed exporter's resolve message.
  private static boolean onlyWaits(Mds m) {
    return !ServingRanks.isUp(m)
        || (m.exports().isEmpty()
            && m.imports().keySet().forAll(m.ambiguousImports()::containsKey));
  }

  /// Whether an import at this rank is waiting for a client to connect, a delay that Ceph's debug
  /// option `mds_inject_migrator_session_race` causes. TLA+: `Injected`.
  public static boolean isInjected(Mds m) {
    return ServingRanks.isUp(m)
        && m.imports()
            .exists(e ->
                e._2 instanceof Import.Prepped
                    && m.waiting().exists(w -> w.waits(Waiter.On.Connection, e._1)));
  }

  /// Whether any weakly fair action is enabled. TLA+: `Owes`.
  public static boolean owes(Model model, Cluster cluster) {
    return Iterator.<Event>concat(
            cluster.mds().valuesIterator().flatMap(m -> owedAt(cluster, m)),
            Enabled.clients(model.rules(), cluster),
            Enabled.monitor(cluster.monitor(), cluster.instances(), cluster.budget()))
        .exists(e -> cluster.isOwed(e) && happens(model, cluster, e));
  }

  /// Returns the candidates for the weakly fair events at a rank, that is, the events that must
  /// happen if they stay enabled. The caller checks which candidates really are fair and enabled.
  private static Iterator<Event> owedAt(Cluster cluster, Mds m) {
    var r = m.rank();
    var deliveries =
        cluster
            .net()
            .iterator()
            .flatMap(row ->
                row._2
                    .get(r)
                    .get()
                    .headOption()
                    .toVector()
                    .flatMap(head -> Enabled.deliveries(r, row._1, head)));
    return Iterator.concat(
        Enabled.protocol(m),
        deliveries,
        Enabled.hearings(cluster, r),
        Enabled.blacklistings(m, cluster.blacklisted()),
        Enabled.maps(m, cluster.maps().get(r).get().size()),
        Enabled.halt(m, cluster.monitor().map().stateOf(r), cluster.budget()));
  }

  private static boolean happens(Model model, Cluster cluster, Event event) {
    return switch (cluster.apply(model, event)) {
      case Outcome.Happened _ -> true;
      case Outcome.Disabled _ -> false;
    };
  }

  static boolean waitersInv(Model model, Mds m) {
    return !ServingRanks.isUp(m) || m.waiting().isEmpty();
  }
}
