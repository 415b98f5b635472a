package tern.checker.explore;

import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Instance;
import tern.kernel.session.Client;

/// A notification from one node of a [ClusterSystem] to another. Unlike a message, a note is never
/// in flight: [Member#told] applies it within the sender's step.
public sealed interface Note {
  /// Notifies the monitor that a rank requests a new state in the MDS map.
  record AsksFor(Rank rank, MdsMap.State wanted) implements Note {}

  /// Notifies the monitor that a rank's incarnation has booted, stopped or halted.
  record Lives(Rank rank, Instance instance) implements Note {}

  /// Notifies the monitor that a running rank has taken the map with this epoch.
  record Sees(Rank rank, int epoch) implements Note {}

  /// Notifies a rank of its new status in the monitor's map: ACTIVE if it is up, otherwise STOPPED
  /// or FAILED.
  record Stands(MdsMap.State standing) implements Note {}

  /// Notifies a rank that a client has disappeared.
  record Goes(Client client) implements Note {}

  /// Notifies a rank that a client has been blacklisted.
  record IsBlacklisted(Client client) implements Note {}

  /// Notifies a rank whether a client is mounted but knows of no session with it.
  record IsUnaware(Client client, boolean unaware) implements Note {}

  /// Notifies a client that a rank has gone up or down in the monitor's map.
  record IsUp(Rank rank, boolean up) implements Note {}

  /// Notifies a client that a new incarnation of a rank has sent it a reconnect request.
  record Calls(Rank rank) implements Note {}

  /// Notifies a client that a rank has stopped, or is starting again.
  record IsStopped(Rank rank, boolean stopped) implements Note {}

  /// Notifies a client that a rank has sent it a message.
  record Sends(Rank rank) implements Note {}
}
