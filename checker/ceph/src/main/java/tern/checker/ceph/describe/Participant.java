package tern.checker.ceph.describe;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.session.Client;

/// A participant in a trace: a rank, the monitor or a client.
///
/// @param rank the number of the rank; negative for the monitor and for clients
/// @param client the name of the client; empty for a rank and for the monitor

public record Participant(int rank, String client) implements Comparable<Participant> {
  public static final Participant MONITOR = new Participant(-1);

  private static final Comparator<Participant> ORDER =
      Comparator.comparing(Participant::client)
          .thenComparingInt(node -> node.isMonitor() ? Integer.MAX_VALUE : node.rank());

  /// Creates the node of a rank.
  public Participant(int rank) {
    this(rank, "");
  }

  public static Participant of(Rank rank) {
    return new Participant(rank.number());
  }

  public static Participant of(Client client) {
    return ofClient(client.name());
  }

  public static Participant ofClient(String name) {
    return new Participant(-2, name);
  }

  /// Returns the node at which an event happens.
  public static Participant at(Event event) {
    return switch (event) {
      case Event.AtRank at -> of(at.r());
      case Event.AtMonitor _ -> MONITOR;
      case Event.AtClient at -> of(at.c());
    };
  }

  /// Returns the sender of the message or map that an event receives, or null if it receives none.
  public static @Nullable Participant sender(Event event) {
    return switch (event) {
      case Event.Delivery it -> of(it.p());
      case Event.Seeing _ -> MONITOR;
      case Event.Hearing it -> of(it.c());
      case Event.Listening it -> of(it.r());
      default -> null;
    };
  }

  /// Returns the ranks of a state, followed by its clients.
  public static List<Participant> all(Cluster state) {
    var ranks = state.mds().keySet().toVector().map(Participant::of);
    return ranks.appendAll(state.clients().keysIterator().map(Participant::of)).toJavaList();
  }

  /// Returns the state of this node, which must be a rank.
  public Mds mds(Cluster state) {
    return state.mds().get(new Rank(rank)).get();
  }

  /// Returns the state of this node, which must be a client.
  public ClientState clientState(Cluster state) {
    return state.clients().get(new Client(client)).get();
  }

  /// Returns the assertion that has failed at this rank or client, or null.
  public @Nullable Assertion assertion(Cluster state) {
    return isClient() ? clientState(state).assertion() : mds(state).assertion();
  }

  /// Whether this node is a rank that has halted or a client that is gone.
  public boolean isHalted(Cluster state) {
    return isClient() ? clientState(state).gone() : !isMonitor() && mds(state).halted();
  }

  public boolean isMonitor() {
    return equals(MONITOR);
  }

  public boolean isClient() {
    return !client.isEmpty();
  }

  /// Orders the ranks by number, then the monitor, then the clients by name.
  @Override
  public int compareTo(Participant other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return isClient() ? client : isMonitor() ? "monitor" : "r" + rank;
  }
}
