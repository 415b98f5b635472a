package tern.checker.explore;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Instance;
import tern.kernel.session.Client;

/// What one node of a cluster tells another at once.
public sealed interface Note {
  /// To the monitor: the rank asks for a state.
  record AsksFor(Rank rank, MdsMap.State wanted) implements Note {}

  /// To the monitor: so the rank's instance stands from now on.
  record Lives(Rank rank, Instance instance) implements Note {}

  /// To a rank: what the monitor's map says of it, as far as it is up or not.
  record Stands(MdsMap.State standing) implements Note {}

  /// To a rank: a client is gone.
  record Goes(Client client) implements Note {}

  /// To a rank: a client is blacklisted.
  record IsBlacklisted(Client client) implements Note {}

  /// To a client: a rank is up in the monitor's map from now on, or is not.
  record IsUp(Rank rank, boolean up) implements Note {}

  /// To a client: another instance of the rank calls.
  record Calls(Rank rank) implements Note {}

  /// Notifies a client that an incarnation that issued caps to it has failed.
  ///
  /// @deprecated No node sends this note, and a client ignores it. [IsUp] reports a failure.
  @Deprecated
  record Dies(Rank rank, TreeMap<Dir, Integer> issued) implements Note {}
}
