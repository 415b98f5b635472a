package tern.tla.translate;

import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;

/// Converts the states and events of a protocol written in Java to the states and actions of its
/// TLA+ spec.
public interface Translation<S, E> {

  /// Returns a state as a TLA+ record with one field for each variable of the spec.
  Value state(S state);

  /// Returns the spec's action that corresponds to an event, with its parameters.
  ActionCall action(E event);
}
