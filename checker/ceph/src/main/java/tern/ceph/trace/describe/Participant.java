package tern.ceph.trace.describe;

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
/// The natural order has the ranks by number, then the monitor, then the clients by name.
public sealed interface Participant extends Comparable<Participant> {

  /// A rank.
  record OfRank(Rank id) implements Participant {
    @Override
    public String toString() {
      return "r" + id.number();
    }
  }

  /// The monitor.
  record OfMonitor() implements Participant {
    @Override
    public String toString() {
      return "monitor";
    }
  }

  /// A client.
  record OfClient(Client id) implements Participant {
    @Override
    public String toString() {
      return id.name();
    }
  }

  /// The system as a whole, which takes every step of a trace whose states cannot be decoded.
  record WholeSystem() implements Participant {
    @Override
    public String toString() {
      return "system";
    }
  }

  static Participant monitor() {
    return new OfMonitor();
  }

  static Participant of(Rank rank) {
    return new OfRank(rank);
  }

  static Participant of(Client client) {
    return new OfClient(client);
  }

  static Participant ofRank(int number) {
    return of(new Rank(number));
  }

  static Participant ofClient(String name) {
    return of(new Client(name));
  }

  /// Returns the participant at which an event happens.
  static Participant at(Event event) {
    return switch (event) {
      case Event.AtRank at -> of(at.r());
      case Event.AtMonitor _ -> monitor();
      case Event.AtClient at -> of(at.c());
    };
  }

  /// Returns the sender of the message or map that an event receives, or null if it receives none.
  static @Nullable Participant sender(Event event) {
    return switch (event) {
      case Event.Delivery it -> of(it.p());
      case Event.Seeing _ -> monitor();
      case Event.Hearing it -> of(it.c());
      case Event.Listening it -> of(it.r());
      default -> null;
    };
  }

  /// Returns the ranks of a state, followed by its clients.
  static List<Participant> all(Cluster state) {
    var ranks = state.mds().keySet().toVector().map(Participant::of);
    return ranks.appendAll(state.clients().keysIterator().map(Participant::of)).toJavaList();
  }

  default boolean isRank() {
    return this instanceof OfRank;
  }

  default boolean isMonitor() {
    return this instanceof OfMonitor;
  }

  default boolean isClient() {
    return this instanceof OfClient;
  }

  /// Returns this participant, which must be a rank.
  default Rank asRank() {
    return ((OfRank) this).id();
  }

  /// Returns this participant, which must be a client.
  default Client asClient() {
    return ((OfClient) this).id();
  }

  /// Returns the state of this participant, which must be a rank.
  default Mds mds(Cluster state) {
    return state.mds().get(asRank()).get();
  }

  /// Returns the state of this participant, which must be a client.
  default ClientState clientState(Cluster state) {
    return state.clients().get(asClient()).get();
  }

  /// Returns the assertion that has failed at this participant, or null if none has.
  default @Nullable Assertion assertion(Cluster state) {
    if (isClient()) {
      return clientState(state).assertion();
    }
    return isRank() ? mds(state).assertion() : null;
  }

  /// Whether this participant is a rank that has halted or a client that is gone.
  default boolean isHalted(Cluster state) {
    return isClient() ? clientState(state).gone() : isRank() && mds(state).halted();
  }

  @Override
  default int compareTo(Participant other) {
    if (isRank() && other.isRank()) {
      return Integer.compare(asRank().number(), other.asRank().number());
    }
    if (isClient() && other.isClient()) {
      return asClient().name().compareTo(other.asClient().name());
    }
    return Integer.compare(positionOfKind(this), positionOfKind(other));
  }

  private static int positionOfKind(Participant participant) {
    return switch (participant) {
      case OfRank _ -> 0;
      case OfMonitor _ -> 1;
      case OfClient _ -> 2;
      case WholeSystem _ -> 3;
    };
  }
}
