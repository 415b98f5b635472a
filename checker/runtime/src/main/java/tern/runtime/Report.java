package tern.runtime;

import io.vavr.control.Option;
import tern.kernel.MdsMap.State;

/// All that the monitor is told.
public sealed interface Report {
  /// Who tells it, by [Names].
  String member();

  /// A process lives.
  ///
  /// @param member a rank or a client
  /// @param life how many processes have opened the rank's journal, this one being the last
  /// @param seen the number of its last bulletin
  /// @param wanted the state that it asks for
  record Beacon(String member, int life, int seen, Option<State> wanted) implements Report {}

  /// What a rank says to the proposal of a bulletin.
  record Vote(String member, int bulletin, Option<String> objection) implements Report {}
}
