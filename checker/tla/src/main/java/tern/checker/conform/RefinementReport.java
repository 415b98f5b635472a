package tern.checker.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.RefinementFailure.Unevaluated;
import tern.checker.conform.RefinementFailure.Unexplained;
import tern.checker.conform.RefinementFailure.Violates;
import tern.checker.engine.Path;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.engine.page.TraceFiles;
import tern.engine.report.Diagram;
import tern.engine.report.TraceEnd;
import tern.engine.report.ValueFormat;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.tla.load.SpecEvaluator;

/// Builds the error of a failed [Refines], and saves its steps for `tern page`. The steps are the
/// error's cause, so that a build tool prints them once.
final class RefinementReport<S, E> {
  private static final int MAX_DIFFERENCES = 10;
  private static final int MAX_ACTIONS = 3;

  private final SpecComparison<S, E> comparison;
  private final SpecReasons reasons;
  private final int maxSteps;
  private final Path<S, E> path;

  /// The line that says how to meet the failure again; may be empty.
  private final String origin;

  RefinementReport(
      SpecComparison<S, E> comparison,
      SpecEvaluator spec,
      int maxSteps,
      Path<S, E> path,
      String origin) {
    this.comparison = comparison;
    this.reasons = new SpecReasons(spec);
    this.maxSteps = maxSteps;
    this.path = path;
    this.origin = origin;
  }

  AssertionError of(RefinementFailure failure) {
    return switch (failure) {
      case Unexplained it -> unexplained(it.end().patterns(), it.searched());
      case Violates it -> violation(it.violation().property(), it.violation().behaviour());
      case Unevaluated it ->
          error(
              "TLC cannot evaluate %s where it would explain %s".formatted(module(), lastStep()),
              it.fault().toString().lines().map(String::strip).toList(),
              trace(/* behaviour= */ null, path.length(), "="),
              path.length());
    };
  }

  private String module() {
    return String.valueOf(comparison.module.getFileName());
  }

  private String lastStep() {
    return path.length() == 0
        ? "the initial state"
        : "step %s, %s".formatted(path.length(), event(path.length()));
  }

  private String event(int number) {
    return ValueFormat.text(path.steps().get(number - 1).event());
  }

  private AssertionError unexplained(List<StatePattern> patterns, Witnesses.Searched searched) {
    var nearest = searched.search().best();
    int last = nearest.position();
    var subject = last == 0 ? "The initial state" : "Step %s, %s,".formatted(last, event(last));
    var claim = "explained by up to %s of %s".formatted(Text.count(maxSteps, "step"), module());
    var lines = new ArrayList<String>();
    String headline;
    if (searched.outcome() == ExplanationSearch.Outcome.NONE) {
      headline = subject + " is not " + claim;
    } else {
      var hidden =
          patterns.stream().flatMap(it -> it.hidden().stream()).distinct().sorted().toList();
      headline =
          "Not decided: %s may not be %s"
              .formatted(Character.toLowerCase(subject.charAt(0)) + subject.substring(1), claim);
      lines.add(
          hidden.isEmpty()
              ? "TLC cannot evaluate the spec beyond its constraints: widen them."
              : "Too many states of the spec fit these steps. Map the hidden variables: %s."
                  .formatted(String.join(", ", hidden)));
    }
    lines.addAll(differences(nearest.path().state, patterns.get(last)));
    lines.addAll(
        disabledActions(
            nearest.path().witness(last - 1), nearest.path().state, patterns.get(last)));
    return error(headline, lines, trace(nearest.path(), last, "nearest:"), last);
  }

  private List<String> differences(Value state, StatePattern pattern) {
    var differences = Diff.between(state, pattern.filledFrom(state));
    var lines = new ArrayList<String>();
    differences.stream()
        .limit(MAX_DIFFERENCES)
        .forEach(it -> lines.add(MismatchLine.of(it, "spec", "class")));
    if (differences.size() > MAX_DIFFERENCES) {
      lines.add("... and %s more differences".formatted(differences.size() - MAX_DIFFERENCES));
    }
    return lines;
  }

  /// Returns the actions that might have explained a step. The nearest state may lie on a detour,
  /// so those that are disabled before the step come first.
  private List<String> disabledActions(Value before, Value nearest, StatePattern pattern) {
    var first = reasons.disabledActions(before, pattern.filledFrom(before)).stream();
    if (before.equals(nearest)) {
      return first.limit(MAX_ACTIONS).toList();
    }
    var then = reasons.disabledActions(nearest, pattern.filledFrom(nearest)).stream();
    return Stream.concat(
            first.limit(MAX_ACTIONS - 1).map("Before the step, "::concat),
            then.map("In the nearest state, "::concat))
        .limit(MAX_ACTIONS)
        .toList();
  }

  private AssertionError violation(String property, SpecPath behaviour) {
    var headline =
        "%s does not hold in %s, in a behaviour that explains %s"
            .formatted(property, module(), lastStep());
    var part =
        reasons.spec().invariants().contains(property)
            ? reasons.spec().failingPart(property, behaviour.state)
            : Optional.<String>empty();
    return error(
        headline, part.stream().toList(), trace(behaviour, path.length(), "="), path.length());
  }

  /// Returns each Java step up to the one with the number `last`, and its steps of the spec.
  ///
  /// @param lastLabel the word before the spec's steps for that one
  private List<String> trace(@Nullable SpecPath behaviour, int last, String lastLabel) {
    var calls = new HashMap<Integer, List<String>>();
    for (var it : behaviour == null ? List.<SpecPath>of() : behaviour.since(0)) {
      if (it.before != null && it.action != null) {
        calls
            .computeIfAbsent(it.position, _ -> new ArrayList<>())
            .add(
                it.action
                    + reasons
                        .choices(it.before.state, it.action, it.state)
                        .map(" "::concat)
                        .orElse(""));
      }
    }
    var lines = new ArrayList<String>();
    for (int i = calls.containsKey(0) ? 0 : 1; i <= last; i++) {
      lines.add("%4s  %s".formatted(i, i == 0 ? "the initial state" : event(i)));
      var label = i == last ? lastLabel : "=";
      if (behaviour != null) {
        for (var call : calls.getOrDefault(i, List.of("no step of the spec"))) {
          lines.add("        %s %s".formatted(label, call));
          label = label.equals("=") ? label : "   then:";
        }
      }
    }
    return lines;
  }

  private AssertionError error(
      String headline, List<String> details, List<String> trace, int length) {
    var lines = new ArrayList<>(List.of(headline));
    details.forEach(it -> lines.add("  " + it));
    lines.replaceAll(Plain::of);
    var steps = trace.stream().map(Plain::of).toList();
    var conclusion = new ArrayList<>(lines);
    conclusion.set(0, "✗ " + lines.getFirst());
    conclusion.addAll(steps);
    var shown = new Path<>(path.initial(), path.steps().subList(0, length));
    lines.add(origin);
    lines.add(
        TraceFiles.save(
            comparison.protocol, comparison.properties, shown, new TraceEnd.Finite(), conclusion));
    lines.removeIf(String::isEmpty);
    var cause = steps.isEmpty() ? null : new Diagram(String.join("\n", steps));
    return new AssertionError(String.join("\n", lines).stripTrailing(), cause);
  }
}
