package tern.checker.conform;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;

/// Compares the steps that the spec allows in one state with those that the Java side allows in the
/// same state.
final class StepComparison {
  private StepComparison() {}

  /// Returns the steps that only the spec or only the Java side allows, each paired with the most
  /// similar step of the other side. If both sides have the same action call but different
  /// successors, the difference is reported once, as a step of the spec.
  static List<ExtraStep> extraSteps(Collection<TraceStep> spec, Collection<TraceStep> javaSteps) {
    var extra = new ArrayList<ExtraStep>();
    var onlySpec = spec.stream().filter(step -> !javaSteps.contains(step)).toList();
    var onlyJava = javaSteps.stream().filter(step -> !spec.contains(step)).toList();
    for (var step : onlySpec) {
      extra.add(extra(Side.SPEC, step, nearest(step, onlyJava, javaSteps)));
    }
    for (var step : onlyJava) {
      if (onlySpec.stream().noneMatch(other -> other.action().equals(step.action()))) {
        extra.add(extra(Side.KERNEL, step, nearest(step, onlySpec, spec)));
      }
    }
    return extra;
  }

  private static ExtraStep extra(Side side, TraceStep step, @Nullable TraceStep nearest) {
    return nearest == null
        ? new ExtraStep(side, step.action(), null, List.of())
        : new ExtraStep(
            side,
            step.action(),
            nearest.action(),
            side == Side.SPEC
                ? Diff.between(step.state(), nearest.state())
                : Diff.between(nearest.state(), step.state()));
  }

  /// Returns the other side's step that is most similar to `step`, or null if none has the same
  /// action name. It prefers a step with the same parameters, then a step in `extraThere`, then the
  /// step whose successor state differs least from that of `step`.
  ///
  /// @param step a step that only one side (the spec or the Java side) allows
  /// @param extraThere the steps that only the other side allows
  /// @param allThere all steps of the other side
  private static @Nullable TraceStep nearest(
      TraceStep step, Collection<TraceStep> extraThere, Collection<TraceStep> allThere) {
    return allThere.stream()
        .filter(there -> there.action().name().equals(step.action().name()))
        .min(
            Comparator.comparing((TraceStep there) -> !there.action().equals(step.action()))
                .thenComparing(there -> !extraThere.contains(there))
                .thenComparingInt(there -> Diff.between(step.state(), there.state()).size()))
        .orElse(null);
  }
}
