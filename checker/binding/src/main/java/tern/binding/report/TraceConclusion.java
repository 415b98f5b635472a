package tern.binding.report;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;

/// The outcome of a trace, as printed below its diagram.
///
/// @param bad whether the outcome is a violation
/// @param headline the outcome in one line
/// @param lines the explanation, and the repair if one is known
/// @param violated the names of the violated assertions and properties
/// @param fair the assumed fairness conditions, by their names in the module `Liveness`; empty if
///   fairness does not matter
/// @param details those of the `lines`, and the ends of lines, that a [brief][#brief] outcome
///   leaves out
public record TraceConclusion(
    boolean bad,
    String headline,
    List<String> lines,
    List<String> violated,
    List<String> fair,
    List<String> details) {
  private static final int MAX_DIFFERENCES = 20;
  private static final String UNCHECKED = " (unchecked): ";

  public TraceConclusion {
    lines = List.copyOf(lines);
    violated = List.copyOf(violated);
    fair = List.copyOf(fair);
    details = List.copyOf(details);
  }

  /// Creates the outcome of a trace for which no fairness conditions are assumed.
  public TraceConclusion(boolean bad, String headline, List<String> lines, List<String> violated) {
    this(bad, headline, lines, violated, List.of(), List.of());
  }

  /// Creates an outcome that has only a headline.
  public TraceConclusion(boolean bad, String headline) {
    this(bad, headline, List.of(), List.of());
  }

  /// Returns the outcome of a replay that failed because the model cannot take one of the trace's
  /// steps.
  public static TraceConclusion of(Trace trace, TraceReplay.Divergence divergence) {
    var place = trace.file() + ":" + divergence.line() + ": step " + divergence.step();
    var problem = divergence.correction() == null ? " cannot be taken: " : ": ";
    var differences = divergence.differences().stream().limit(MAX_DIFFERENCES);
    return new TraceConclusion(/* bad= */ true, place + problem + divergence.what())
        .with(differences.map(Object::toString).toList())
        .with(divergence.correction() == null ? List.of() : unchecked(trace, divergence));
  }

  /// Lists the steps of an older trace that a correction keeps the model from replaying.
  private static List<String> unchecked(Trace trace, TraceReplay.Divergence divergence) {
    int steps = trace.steps().size() - (trace.hasStates() ? 1 : 0);
    return IntStream.range(divergence.behaviour().moves().size(), steps)
        .mapToObj(i -> "step " + (i + 1) + UNCHECKED + recorded(trace, i))
        .toList();
  }

  /// Returns the action of a step, or its changes if the trace records only states.
  private static String recorded(Trace trace, int index) {
    var step = trace.steps().get(trace.hasStates() ? index + 1 : index);
    var before = trace.steps().get(index).state();
    return step.call() != null || before == null || step.state() == null
        ? String.valueOf(step.call())
        : "changes " + Diff.between(before, step.state()).stream().map(Difference::path).toList();
  }

  /// Returns the lines that list the unchecked steps of an older trace.
  public List<String> uncheckedSteps() {
    return lines.stream().filter(it -> it.contains(UNCHECKED)).toList();
  }

  /// Returns a copy with `notes` appended to the lines.
  public TraceConclusion with(List<String> notes) {
    return new TraceConclusion(bad, headline, joined(lines, notes), violated, fair, details);
  }

  /// Returns a copy without the details.
  public TraceConclusion brief() {
    var main = lines.stream().filter(it -> !details.contains(it)).map(this::withoutDetail).toList();
    return new TraceConclusion(bad, headline, main, violated, fair, List.of());
  }

  private String withoutDetail(String line) {
    return details.stream()
        .filter(line::endsWith)
        .findFirst()
        .map(it -> line.substring(0, line.length() - it.length()))
        .orElse(line);
  }

  /// Merges this outcome with `other`, for a trace that has two violations. The result takes its
  /// fairness conditions from `other`.
  public TraceConclusion and(TraceConclusion other) {
    return new TraceConclusion(
        true,
        headline + " " + other.headline,
        joined(lines, other.lines),
        joined(violated, other.violated),
        other.fair,
        joined(details, other.details));
  }

  private static List<String> joined(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}
