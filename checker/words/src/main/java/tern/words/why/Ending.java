package tern.words.why;

import java.util.List;
import java.util.stream.Stream;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;

/// The outcome of a trace, as printed below its diagram.
///
/// @param bad whether the outcome is a violation
/// @param headline the outcome in one line
/// @param lines the explanation, and the repair if one is known
/// @param violated the names of the violated assertions and properties
/// @param fair the assumed fairness conditions, by their names in the module `Liveness`; empty if
///   fairness does not matter
public record Ending(
    boolean bad, String headline, List<String> lines, List<String> violated, List<String> fair) {
  public Ending {
    lines = List.copyOf(lines);
    violated = List.copyOf(violated);
    fair = List.copyOf(fair);
  }

  /// Creates the outcome of a trace for which no fairness conditions are assumed.
  public Ending(boolean bad, String headline, List<String> lines, List<String> violated) {
    this(bad, headline, lines, violated, List.of());
  }

  /// Creates an outcome that has only a headline.
  public Ending(boolean bad, String headline) {
    this(bad, headline, List.of(), List.of());
  }

  /// Returns the outcome of a replay that failed because the model cannot take one of the trace's
  /// steps.
  public static Ending of(Trace trace, Replay.Divergence divergence) {
    var headline =
        trace.file()
            + ":"
            + divergence.line()
            + ": step "
            + divergence.step()
            + (divergence.correction() == null ? " cannot be taken: " : ": ")
            + divergence.what();
    return new Ending(true, headline)
        .with(divergence.differences().stream().limit(20).map(Object::toString).toList());
  }

  /// Returns a copy with `notes` appended to the lines.
  public Ending with(List<String> notes) {
    return new Ending(bad, headline, joined(lines, notes), violated, fair);
  }

  /// Merges this outcome with `other`, for a trace that has two violations. The result takes its
  /// fairness conditions from `other`.
  public Ending and(Ending other) {
    return new Ending(
        true,
        headline + " " + other.headline,
        joined(lines, other.lines),
        joined(violated, other.violated),
        other.fair);
  }

  private static List<String> joined(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}
