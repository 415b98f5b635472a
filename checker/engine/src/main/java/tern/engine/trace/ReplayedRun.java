package tern.engine.trace;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tern.engine.text.Plain;

/// The result of a replay.
///
/// @param length the number of steps up to the violations, apart from the choice of an initial
///   state
/// @param save saves the trace with a conclusion, and returns the command that opens it
public record ReplayedRun<S, E>(
    int length,
    List<E> events,
    List<S> states,
    Supplier<String> diagram,
    Function<List<String>, String> save) {
  public ReplayedRun {
    events = List.copyOf(events);
    states = List.copyOf(states);
  }

  /// Returns a run without events or states, whose diagram lists the steps, and that saves no
  /// trace.
  public static <S, E> ReplayedRun<S, E> notReplayed(List<String> steps) {
    return new ReplayedRun<>(
        steps.size(), List.of(), List.of(), () -> numbered(steps), conclusion -> "");
  }

  /// Returns a numbered line for each step.
  public static String numbered(List<String> steps) {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> "%3s  %s\n".formatted(i + 1, Plain.of(steps.get(i))))
        .collect(joining());
  }
}
