package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Steps of a protocol from its start. It prints as a diagram, and equals another with the same
/// steps.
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

  /// The names of its steps, as [Fuzz#replay] takes them.
  public List<String> steps() {
    return steps;
  }

  public List<E> events() {
    return events;
  }

  /// The initial state and the one after each event; of a [Simulation], only the last.
  public List<S> states() {
    return states;
  }

  /// The names of the failure and of the invariants that its last state violates.
  public List<String> violated() {
    return violated;
  }

  /// Whether its last state violates nothing.
  public boolean holds() {
    return violated.isEmpty();
  }

  /// For tests: throws an [AssertionError] with the diagram unless it [#holds].
  public void requireHolds() {
    if (!holds()) {
      throw new AssertionError("\n" + this);
    }
  }

  /// An exception of the protocol, and the first place outside the JDK that it came by.
  static String line(Throwable e) {
    return e
        + Stream.of(e.getStackTrace())
            .filter(it -> !it.getClassName().matches("(java|jdk)\\..*"))
            .findFirst()
            .map(it -> " at " + it)
            .orElse("")
        + "\n";
  }

  /// The diagram, what is violated, and the call that replays it.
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
