package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A sequence of protocol steps from the initial state, as the fuzzer produces it. It prints as a
/// diagram. Two schedules are equal if their step names are.
///
/// @param <S> a state
/// @param <E> an event
public final class Schedule<S, E> {
  private final List<String> steps;
  private final List<E> events;
  private final List<S> states;
  private final List<String> violated;
  private final Supplier<String> diagram;

  Schedule(
      List<String> steps,
      List<E> events,
      List<S> states,
      List<String> violated,
      Supplier<String> diagram) {
    this.steps = List.copyOf(steps);
    this.events = List.copyOf(events);
    this.states = List.copyOf(states);
    this.violated = List.copyOf(violated);
    this.diagram = diagram;
  }

  /// Returns the step names, in the form that [Fuzz#replay] takes.
  public List<String> steps() {
    return steps;
  }

  /// Returns the event of each step.
  public List<E> events() {
    return events;
  }

  /// Returns the initial state and the state after each event. For a [Simulation], returns only the
  /// last state.
  public List<S> states() {
    return states;
  }

  /// Returns the names of the invariants that the last state violates, and of its fatal failure if
  /// it has one.
  public List<String> violated() {
    return violated;
  }

  /// Whether the last state has no violation and no failure.
  public boolean holds() {
    return violated.isEmpty();
  }

  /// Checks that the last state has no violation. Intended for tests.
  ///
  /// @throws AssertionError with the schedule's diagram
  public void requireHolds() {
    if (!holds()) {
      throw new AssertionError("\n" + this);
    }
  }

  /// Formats an exception from the protocol as one line, with its innermost stack frame outside the
  /// JDK.
  static String line(Throwable e) {
    return e
        + Stream.of(e.getStackTrace())
            .filter(it -> !it.getClassName().matches("(java|jdk)\\..*"))
            .findFirst()
            .map(it -> " at " + it)
            .orElse("")
        + "\n";
  }

  /// Returns the diagram, the violations, and a Java call that replays the schedule.
  @Override
  public String toString() {
    return diagram.get()
        + violated.stream()
            .map(name -> "✗ %s, after %s\n".formatted(name, Check.steps(events.size())))
            .collect(joining())
        + steps.stream()
            .map(step -> '"' + step.replaceAll("[\"\\\\]", "\\\\$0") + '"')
            .collect(joining(", ", "Again: .replay(", ")\n"));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Schedule<?, ?> schedule && steps.equals(schedule.steps);
  }

  @Override
  public int hashCode() {
    return steps.hashCode();
  }
}
