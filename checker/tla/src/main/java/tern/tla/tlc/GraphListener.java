package tern.tla.tlc;

import java.time.Duration;
import java.util.List;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.engine.explore.Limits;
import tern.tla.wire.Fault;

/// Receives the state graph while TLC searches it. All states are delivered on one thread.
public interface GraphListener {

  /// Returns the names of the state predicates to evaluate in every state. Each must be an operator
  /// of the root module.
  List<String> predicates();

  /// Whether a name in [#predicates] that is not a state predicate of the spec is reported as false
  /// in every state. Otherwise such a name is an error.
  default boolean skipsUndefined() {
    return false;
  }

  /// Whether each step comes with the actions that it calls, as [TraceStep#chains], and a
  /// counterexample names each step as [TraceStep#innermost] does. TLC then evaluates such steps a
  /// second time.
  default boolean nestsActions() {
    return false;
  }

  /// Receives a summary of what the spec defines, before any state.
  default void outline(SpecOutline outline) {}

  /// Returns the time after which the run gives up on a call of this listener that hangs.
  @Internal
  default Duration timeLimit() {
    return Limits.NONE.time();
  }

  /// Receives all initial states, before any other state. Returns whether TLC should continue.
  boolean begin(List<Value> initial);

  /// Receives the next state that TLC has expanded, with all its steps. Returns whether TLC should
  /// continue.
  ///
  /// States arrive in the order in which TLC found them: first the initial states, then the
  /// successors of the states delivered so far.
  boolean next(Expansion expansion);

  /// Receives a state in which one of the `predicates` cannot be evaluated. It is called instead of
  /// [#next], and TLC then stops.
  void fail(Value state, Fault fault);
}
