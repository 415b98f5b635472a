package tern.runtime;

import io.vavr.control.Option;
import tern.kernel.MdsMap.State;

/// A message from a rank or client to the monitor.
public sealed interface Report {
  /// Returns the sender's name, as [Names] defines it.
  String member();

  /// A heartbeat from a rank or client.
  ///
  /// @param member the sender's name
  /// @param life the number of processes that have opened the rank's journal, including the sender
  /// @param seen the number of the latest bulletin that the sender has received
  /// @param wanted the MDS state that the rank asks the monitor for, if any
  /// @param lineage the identity and progress of the rank's journal
  /// @param epoch the epoch of the latest MDS map that the rank has handled, or 0 if the sender
  ///   does not say. The monitor ignores `wanted` in a beacon that names an old map.
  record Beacon(String member, int life, int seen, Option<State> wanted, Lineage lineage, int epoch)
      implements Report {

    /// Creates the beacon of a process that has no journal, such as a client.
    public Beacon(String member, int life, int seen, Option<State> wanted) {
      this(member, life, seen, wanted, Lineage.NONE, /* epoch= */ 0);
    }
  }

  /// A rank's vote on a proposed change to the directory tree. `bulletin` is the number of the
  /// bulletin that proposed the change. An empty `objection` is a vote in favour.
  record Vote(String member, int bulletin, Option<String> objection) implements Report {}
}
