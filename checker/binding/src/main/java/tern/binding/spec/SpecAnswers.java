package tern.binding.spec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.trace.NamedCall;

/// Evaluates a spec in states that are values. A method throws as [SpecRequests#ask] does, unless
/// the [SpecErrors] are tolerated. Thread-safe.
sealed interface SpecAnswers permits TlcAnswers, OwnAnswers {
  /// Returns the distinct initial states, including those outside a `CONSTRAINT`.
  List<SpecState> initialStates();

  /// Returns the distinct steps from a state. Leaves out a step that an `ACTION_CONSTRAINT` cuts
  /// off, unless it violates something.
  List<Step<SpecState, NamedCall>> steps(SpecState state);

  /// Whether a state has a step. As in TLC, a step that is cut off counts.
  boolean hasStep(SpecState state);

  /// Returns the names of the invariants and constraints that are false in a state.
  List<String> falseIn(SpecState state);

  /// Returns each `PROPERTY` that a step violates, or without `from` an initial state.
  List<String> violatedBy(@Nullable SpecState from, SpecState to);

  /// Returns the value of a constant or a parameterless operator.
  Value value(String name, SpecState state);
}
