package tern.engine.actors;

import java.util.Set;

/// The value of one node of an `ActorSystem`. Properties read it through the `World`.
///
/// @param state the value that the actor's last handler returned; for the node of a
///   `HistoryVariable`, its value
/// @param timers the names of the timers that are set
/// @param pending whether the actor has invoked an operation that it has yet to complete
public record ActorState(Object state, Set<String> timers, Status status, boolean pending) {
  /// The effect of crashes on an actor.
  public enum Status {
    UP,
    /// The actor has crashed, and will restart.
    RESTARTING,
    /// The actor has crashed for good.
    CRASHED
  }

  static ActorState of(Object state) {
    return new ActorState(state, Set.of(), Status.UP, false);
  }
}
