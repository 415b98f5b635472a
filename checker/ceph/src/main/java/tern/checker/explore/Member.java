package tern.checker.explore;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Monitor;
import tern.kernel.session.Client;

/// The local state of one node of a [ClusterSystem]: a rank, the monitor or a client.
///
/// Besides the kernel's state, a node holds copies of the few facts about other nodes that its
/// steps depend on, such as whether a rank is up. [Note]s keep the copies current. The copies are
/// determined by the kernel's state, so they add no states to the graph.
public sealed interface Member {
  /// Returns this node's state after it has received a note.
  ///
  /// @throws IllegalStateException if the note is meant for a different kind of node
  Member told(Note note);

  /// The state of a rank's node.
  ///
  /// @param mds the kernel's state of the rank
  /// @param standing the rank's status in the monitor's map: ACTIVE if it is up in any state,
  ///   otherwise STOPPED or FAILED
  /// @param gone the clients that have disappeared
  /// @param blacklisted the clients that are blacklisted, whether or not the rank knows it
  /// @param unaware the mounted clients that know of no session with the rank
  record AtRank(
      Mds mds,
      MdsMap.State standing,
      TreeSet<Client> gone,
      TreeSet<Client> blacklisted,
      TreeSet<Client> unaware)
      implements Member {

    /// Creates the node of a rank that is up in the monitor's map.
    static AtRank up(Mds mds, TreeMap<Client, ClientState> clients) {
      var unaware = TreeSet.ofAll(clients.filterValues(k -> k.isUnawareOf(mds.rank())).keySet());
      return new AtRank(mds, MdsMap.State.ACTIVE, TreeSet.empty(), TreeSet.empty(), unaware);
    }

    AtRank with(Mds next) {
      return new AtRank(next, standing, gone, blacklisted, unaware);
    }

    /// Returns the input that tells the rank whether client `c` renews its session.
    Input lease(Client c) {
      return unaware.contains(c) ? new Input.Unaware() : new Input.Lease(gone.contains(c));
    }

    @Override
    public Member told(Note note) {
      return switch (note) {
        case Note.Stands(var now) -> new AtRank(mds, now, gone, blacklisted, unaware);
        case Note.Goes(var c) ->
            new AtRank(mds, standing, gone.add(c), blacklisted, unaware.remove(c));
        case Note.IsBlacklisted(var c) ->
            new AtRank(mds, standing, gone, blacklisted.add(c), unaware.remove(c));
        case Note.IsUnaware(var c, var isUnaware) ->
            new AtRank(
                mds, standing, gone, blacklisted, isUnaware ? unaware.add(c) : unaware.remove(c));
        default -> throw new IllegalStateException("a rank does not accept this note: " + note);
      };
    }
  }

  /// The state of the monitor's node.
  ///
  /// @param monitor the kernel's state of the monitor
  /// @param instances the status of each rank's current incarnation
  /// @param behind the running ranks that have yet to see the newest map
  record AtMonitor(Monitor monitor, TreeMap<Rank, Instance> instances, TreeSet<Rank> behind)
      implements Member {

    /// Returns this node after the monitor has published the map in its state `next`. If that map
    /// gives a rank a new incarnation, that incarnation is marked as not yet booted.
    AtMonitor with(Monitor next) {
      var updated =
          instances.map((r, instance) ->
              Tuple.of(r, keepsIncarnation(r, next) ? instance : Instance.UNBOOTED));
      var running = TreeSet.ofAll(updated.filterValues(Instance.RUNS::equals).keySet());
      return new AtMonitor(next, updated, /* behind= */ running);
    }

    private boolean keepsIncarnation(Rank r, Monitor next) {
      return next.map().incarnationOf(r) == monitor.map().incarnationOf(r);
    }

    @Override
    public Member told(Note note) {
      return switch (note) {
        case Note.AsksFor(var r, var wanted) ->
            new AtMonitor(monitor.ask(r, wanted), instances, behind);
        case Note.Lives(var r, var now) ->
            new AtMonitor(
                now == Instance.HALTED && behind.contains(r) ? monitor.loseBeacon(r) : monitor,
                instances.put(r, now),
                behind.remove(r));
        case Note.Sees(var r, var epoch) ->
            new AtMonitor(
                monitor,
                instances,
                epoch < monitor.map().epoch() ? behind.add(r) : behind.remove(r));
        default ->
            throw new IllegalStateException("the monitor does not accept this note: " + note);
      };
    }
  }

  /// The state of a client's node.
  ///
  /// @param client the client's identity
  /// @param state the kernel's state of the client
  /// @param called for each rank, the number of its reconnect requests that the client has not yet
  ///   received; ranks with none are absent
  /// @param down the ranks that are not up in the monitor's map
  /// @param stopped the ranks that are stopped in the monitor's map
  /// @param unread for each rank, the number of its messages that the client has not yet received;
  ///   ranks with none are absent. The client learns of a stop after that rank's last message. In a
  ///   model without stops, nothing is counted.
  record AtClient(
      Client client,
      ClientState state,
      TreeMap<Rank, Integer> called,
      TreeSet<Rank> down,
      TreeSet<Rank> stopped,
      TreeMap<Rank, Integer> unread)
      implements Member {
    /// Creates the node of a client that has no message to receive, and sees all ranks up.
    static AtClient quiet(Client client, ClientState state) {
      return new AtClient(
          client, state, TreeMap.empty(), TreeSet.empty(), TreeSet.empty(), TreeMap.empty());
    }

    AtClient with(ClientState next) {
      return new AtClient(client, next, called, down, stopped, unread);
    }

    /// Returns the stopped ranks whose messages the client has all received.
    TreeSet<Rank> silent() {
      return stopped.reject(unread::containsKey);
    }

    /// Returns this node after the client has received a message from the rank `r`.
    AtClient read(Rank r) {
      return unread.containsKey(r)
          ? new AtClient(client, state, called, down, stopped, counted(unread, r, -1))
          : this;
    }

    /// Returns this node after the client has received a reconnect request from the rank `r`.
    AtClient heard(Rank r) {
      return new AtClient(client, state, counted(called, r, -1), down, stopped, unread);
    }

    /// Returns this node after the client has disappeared.
    AtClient gone(ClientState next) {
      return new AtClient(client, next, TreeMap.empty(), down, stopped, TreeMap.empty());
    }

    private static TreeMap<Rank, Integer> counted(TreeMap<Rank, Integer> counts, Rank r, int more) {
      int count = counts.getOrElse(r, 0) + more;
      return count == 0 ? counts.remove(r) : counts.put(r, count);
    }

    @Override
    public Member told(Note note) {
      return switch (note) {
        case Note.Calls(var r) ->
            new AtClient(client, state, counted(called, r, 1), down, stopped, unread);
        case Note.IsUp(var r, var up) ->
            new AtClient(client, state, called, up ? down.remove(r) : down.add(r), stopped, unread);
        case Note.IsStopped(var r, var is) ->
            new AtClient(
                client, state, called, down, is ? stopped.add(r) : stopped.remove(r), unread);
        case Note.Sends(var r) ->
            new AtClient(client, state, called, down, stopped, counted(unread, r, 1));
        default -> throw new IllegalStateException("a client does not accept this note: " + note);
      };
    }
  }
}
