package tern.harness;

import java.util.Optional;
import java.util.function.Function;

/// An interface through which a protocol maps its states and events to the variables and actions of
/// its TLA+ spec. A protocol needs it only if its state is not a record of the spec's variables, or
/// its events are not named after the spec's actions.
///
/// @param <S> a state
/// @param <E> an event
public interface SpecMapping<S, E> {

  /// Returns the values of the spec's variables in a state, as a record or as a map from their
  /// names. Different states must have different values.
  Object specVariables(S state);

  /// Returns a function from an event to the spec's action, which is a record with the action's
  /// name and parameters, or an enum constant. Without a function (the default), steps are compared
  /// without their names.
  default Optional<Function<E, ?>> specActions() {
    return Optional.empty();
  }
}
