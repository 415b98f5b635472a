package tern.ceph.explain.waiting;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import tern.ceph.explain.waiting.WaitingReport.Death;
import tern.ceph.trace.describe.Participant;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Network;
import tern.kernel.session.Client;

/// Finds the ranks and clients that have failed an assertion, and replaces their aborts with
/// crashes.
final class Aborts {
  private Aborts() {}

  /// Returns the aborts in a state: first those of ranks, and then those of clients.
  static List<Death> in(Cluster state) {
    var deaths = new ArrayList<Death>();
    for (var participant : Participant.all(state)) {
      var assertion = participant.assertion(state);
      if (assertion != null) {
        deaths.add(new Death(participant, assertion));
      }
    }
    return List.copyOf(deaths);
  }

  /// Returns a copy of the cluster in which each rank or client that has failed an assertion has
  /// crashed instead. This is necessary because no step is enabled in a state with a failed
  /// assertion.
  static Cluster asCrashes(Model model, Cluster cluster) {
    var crashed = cluster;
    for (var death : in(cluster)) {
      var who = death.who();
      crashed =
          who.isRank()
              ? crashRank(model, crashed, who.mds(cluster))
              : crashClient(model, crashed, who.asClient());
    }
    return crashed;
  }

  /// Erases a rank's memory, and the messages and maps in flight to it.
  private static Cluster crashRank(Model model, Cluster cluster, Mds aborted) {
    var r = aborted.rank();
    var blank = aborted.withAssertion(null).blank(model.rules().firstMap());
    var net = Network.post(cluster.net(), r, Vector.of(new Effect.LoseMail(TreeMap.empty())));
    return cluster
        .withMds(cluster.mds().put(r, blank))
        .withNet(net)
        .withMaps(cluster.maps().put(r, Vector.empty()));
  }

  /// Revives the aborted clients, and takes the step `ClientGone`, for which it raises the budget.
  private static Cluster crashClient(Model model, Cluster cluster, Client c) {
    var living =
        cluster
            .withClients(cluster.clients().mapValues(ClientState::revived))
            .withBudget(cluster.budget().with(Budget.Kind.GONE, cluster.budget().gone() + 1));
    return ClusterView.of(model, living).after(new Event.ClientGone(c)).orElse(living);
  }
}
