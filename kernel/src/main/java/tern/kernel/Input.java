package tern.kernel;

import tern.kernel.session.Call;

/// The data from outside a rank that comes with an event, such as a message. It never includes
/// another rank's state.
public sealed interface Input {
  /// The absence of input.
  Input NOTHING = new Nothing();

  /// No input. This also stands for an empty channel, or a pending map that does not exist.
  record Nothing() implements Input {}

  /// The first message in the event's channel. TLA+: `Head(net[p][r])`.
  record Mail(Message message) implements Input {}

  /// The MDS map that the rank receives in the event. TLA+: `maps[r][k]`.
  record Published(MdsMap map) implements Input {}

  /// The first message from the event's client. TLA+: `Head(calls[c][r].up)`.
  record Said(Call call) implements Input {}

  /// An input that reports whether the event's client has disappeared, so that its lease expires.
  /// TLA+: `clients[c].gone`.
  record Lease(boolean over) implements Input {}

  /// An input that reports that the event's client is mounted, but knows of no session with the
  /// rank, and so renews none. TLA+: `IsUnaware(r, c)`.
  record Unaware() implements Input {}

  /// An input that reports that the event's client is blacklisted. TLA+:
  /// `IsBlacklisted(clients[c])`.
  record Blacklisted() implements Input {}

  /// An input that reports the state of the event's rank in the monitor's current MDS map. TLA+:
  /// `monitor.map.state[r]`.
  record Standing(MdsMap.State state) implements Input {}
}
