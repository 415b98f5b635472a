package tern.ceph.fuzz;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Network;
import tern.kernel.session.Client;

/// A source of protocol steps, such as a channel or a rank's local tasks.
public sealed interface StepSource {
  /// Returns a few candidate events, which include every enabled event of this source.
  Vector<? extends Event> events(Cluster cluster);

  /// Returns all sources of a cluster.
  static List<StepSource> all(Cluster cluster) {
    var all = new ArrayList<StepSource>(List.of(new OfMonitor()));
    for (var r : cluster.mds().keySet()) {
      all.add(new Own(r));
      cluster.mds().keySet().forEach(p -> all.add(new Channel(p, r)));
      if (!cluster.clients().isEmpty()) {
        all.addAll(List.of(new Timeouts(r), new Blacklist(r)));
      }
      cluster.clients().keySet().forEach(c -> all.addAll(List.of(new Up(c, r), new Down(c, r))));
    }
    return all;
  }

  /// Whether a step at rank `q` can enable a step of this source, if that step neither concerns the
  /// monitor nor halts the rank.
  default boolean dependsOn(Rank q) {
    return switch (this) {
      case Channel(var p, var r) -> p.equals(q) || r.equals(q);
      case AtRank at -> at.r().equals(q);
      case Timeouts(var r) -> r.equals(q);
      case Down(_, var r) -> r.equals(q);
      case OfMonitor _ -> false;
    };
  }

  /// A source whose steps happen at a rank.
  sealed interface AtRank extends StepSource {
    Rank r();
  }

  /// The source of a rank's own steps: running its local tasks, handling the MDS maps sent to it,
  /// and halting.
  record Own(Rank r) implements AtRank {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      var m = cluster.mds().get(r).get();
      int maps = cluster.maps().get(r).get().size();
      var tasks = m.state() == MdsMap.State.ACTIVE ? Enabled.tasks(m) : Enabled.protocol(m);
      return tasks
          .appendAll(maps == 0 ? Vector.empty() : Enabled.maps(m, maps))
          .appendAll(Enabled.halt(m, cluster.monitor().map().stateOf(r), Budget.NONE));
    }
  }

  /// The source of the steps in which a rank's client sessions time out. There are many such steps,
  /// and they are rarely enabled.
  record Timeouts(Rank r) implements StepSource {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Enabled.timeouts(cluster.mds().get(r).get());
    }
  }

  /// The source of the steps in which a rank applies the blacklisting of a client.
  record Blacklist(Rank r) implements AtRank {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Enabled.blacklistings(cluster.mds().get(r).get(), cluster.blacklisted());
    }
  }

  /// The channel from one rank to another.
  record Channel(Rank p, Rank r) implements AtRank {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      var messages = Network.channel(cluster.net(), p, r);
      return messages.isEmpty() ? Vector.empty() : Enabled.deliveries(r, p, messages.head());
    }
  }

  /// The channel from a client to a rank.
  record Up(Client c, Rank r) implements AtRank {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      var calls = Calls.line(cluster.calls(), c, r).up();
      return calls.isEmpty() ? Vector.empty() : Vector.of(Enabled.hear(r, c, calls.head()));
    }
  }

  /// The channel from a rank to a client, and the client's view of that rank's stop.
  record Down(Client c, Rank r) implements StepSource {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Enabled.fromRank(cluster, c, r);
    }
  }

  /// The monitor's weakly fair actions.
  record OfMonitor() implements StepSource {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Enabled.monitor(cluster.monitor(), cluster.instances(), cluster.budget())
          .filter(cluster::isOwed);
    }
  }
}
