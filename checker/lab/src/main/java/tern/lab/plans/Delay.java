package tern.lab.plans;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.lab.relay.MessageType;
import tern.lab.relay.Relay;
import tern.lab.relay.RelayLink;

/// A step of a finding's trace that a plan delays, and the real messages that cause the step.
///
/// @param action the name of the step's action
/// @param roles the ranks or clients that are the action's first parameters
/// @param causes the messages, any of which delays the step if it is held
/// @param pending whether the trace ends or drops the message before it takes the step
public record Delay(
    String action, List<String> roles, List<Relay.Traffic> causes, boolean pending) {
  private static final String CLIENT = "c1";

  /// Returns the delivery of a message from one rank to another.
  static Delay delivery(MessageType message, int from, int to) {
    var action =
        message == MessageType.PEER_REQUEST
            ? "SlaveAuthPin"
            : Stream.of(message.toString().split("_"))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    return delivery("Handle" + action, message, from, to);
  }

  /// Returns a delivery whose action is not named after its message.
  static Delay delivery(String action, MessageType message, int from, int to) {
    return taken(action, List.of(role(to), role(from)), traffic(role(from), role(to), message));
  }

  /// Returns the delivery of a cap message from a rank to the client `c1`.
  static Delay capDelivery(MessageType message, int from) {
    return toClient("ClientHandleCaps", message, from);
  }

  /// Returns the delivery of a message from a rank to the client `c1`.
  static Delay toClient(String action, MessageType message, int from) {
    return taken(action, List.of(CLIENT, role(from)), traffic(role(from), CLIENT, message));
  }

  /// Returns the delivery of a message from the client `c1` to a rank.
  static Delay fromClient(String action, MessageType message, int to) {
    return taken(action, List.of(role(to), CLIENT), traffic(CLIENT, role(to), message));
  }

  /// Returns the delivery of a map to a rank.
  static Delay map(int rank) {
    return atRank("HandleMdsMap", rank, traffic("mon", role(rank), MessageType.MDS_MAP));
  }

  /// Returns the monitor's grant of the state that a rank asks for in a beacon.
  static Delay grant(MessageType beacon, int rank) {
    var action = beacon == MessageType.BEACON_STOPPED ? "PublishStopped" : "PublishWanted";
    return atRank(action, rank, traffic(role(rank), "mon", beacon));
  }

  /// Returns the step in which a rank learns that a journal entry is durable.
  static Delay journal(String action, int rank) {
    return atRank(
        action,
        rank,
        traffic(role(rank), "osd", MessageType.OSD_OP),
        traffic("osd", role(rank), MessageType.OSD_REPLY));
  }

  private static Delay atRank(String action, int rank, Relay.Traffic... causes) {
    return taken(action, List.of(role(rank)), causes);
  }

  /// Returns a step that the trace takes.
  private static Delay taken(String action, List<String> roles, Relay.Traffic... causes) {
    return new Delay(action, roles, List.of(causes), /* pending= */ false);
  }

  private static String role(int rank) {
    return String.valueOf(rank);
  }

  private static Relay.Traffic traffic(String from, String to, MessageType message) {
    return new Relay.Traffic(new RelayLink(from, to), message);
  }

  /// Returns this step as one that becomes possible in the trace, but is not taken.
  Delay leftPending() {
    return new Delay(action, roles, causes, /* pending= */ true);
  }

  boolean isCausedBy(Relay.Traffic held) {
    return causes.contains(held);
  }

  @Override
  public String toString() {
    return action + "(" + String.join(", ", roles) + ")" + (pending ? ", left pending" : "");
  }
}
