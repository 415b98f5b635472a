package tern.checker.large;

import io.vavr.collection.Vector;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Network;
import tern.kernel.session.Client;

/// Where the next step of the protocol may come from.
sealed interface Source {
  /// A few events that include each one that is enabled here.
  Vector<? extends Event> events(Cluster cluster);

  /// One whose steps happen at a rank.
  sealed interface AtRank extends Source {
    Rank r();
  }

  /// What a rank does of itself, and the maps before it.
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

  /// The timeouts of a rank's sessions, which are many and seldom enabled.
  record Timeouts(Rank r) implements Source {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Enabled.timeouts(cluster.mds().get(r).get());
    }
  }

  /// What a rank has yet to learn of blacklisted clients.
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

  /// What a client says to a rank.
  record Up(Client c, Rank r) implements AtRank {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      var calls = Calls.line(cluster.calls(), c, r).up();
      return calls.isEmpty() ? Vector.empty() : Vector.of(Enabled.hear(r, c, calls.head()));
    }
  }

  /// What a rank says to a client.
  record Down(Client c, Rank r) implements Source {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Calls.line(cluster.calls(), c, r).down().isEmpty()
          ? Vector.empty()
          : Enabled.listen(c, r, cluster.budget());
    }
  }

  /// What the monitor owes.
  record OfMonitor() implements Source {
    @Override
    public Vector<? extends Event> events(Cluster cluster) {
      return Enabled.monitor(cluster.monitor(), cluster.instances(), cluster.budget())
          .filter(cluster::isOwed);
    }
  }
}
