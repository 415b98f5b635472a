package tern.harness;

import java.util.List;

/// A sequence of protocol steps from the initial state, as the fuzzer produces it. It prints as a
/// diagram. Two schedules are equal if their step names are.
///
/// @param <S> a state
/// @param <E> an event
public interface Schedule<S, E> {
  /// Returns the step names, in the form that [Fuzz#replay] takes.
  List<String> steps();

  /// Returns the event of each step.
  List<E> events();

  /// Returns the initial state and the state after each event. For a simulation, returns only the
  /// last state, which is already closed if it is [AutoCloseable]. Empty if the simulation could
  /// not be created, or did not repeat a violation.
  List<S> states();

  /// Returns the names of the invariants that the last state violates, and of its fatal failure if
  /// it has one. If there are none, the result of [Fuzz#replay] has those of the first state that
  /// has any.
  List<String> violated();

  /// Whether nothing is [violated][#violated], and a replay has raised no doubt.
  boolean holds();

  /// Checks that nothing is [violated][#violated]. Intended for tests.
  ///
  /// @throws AssertionError with the violations, the diagram, the call that replays the schedule,
  ///   and the command that opens it in a browser. In a jqwik property, the diagram is its cause.
  void requireHolds();
}
