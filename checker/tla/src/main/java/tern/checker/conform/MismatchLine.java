package tern.checker.conform;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.SetOf;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.engine.report.TraceEnd;
import tern.support.Excerpt;

/// Summarises a [Mismatch] in one line, which names the step and the field that differ. A build
/// tool may show nothing else of a failure.
@Internal
public final class MismatchLine {
  private static final int MAX_VALUE_LENGTH = 120;

  private MismatchLine() {}

  static String of(Mismatch mismatch, Unmatched unmatched) {
    return switch (mismatch) {
      case Mismatch.Beginning it ->
          "The initial states differ"
              + (it.differences().isEmpty() ? "" : ": " + first(it.differences()));
      case Mismatch.Steps(var path, var _, var extra) ->
          ofStep(path.size() + 1, extra.getFirst(), unmatched);
      case Mismatch.Truth it ->
          "%s, %s is %s in the spec, and %s in the class"
              .formatted(after(it.path()), it.predicate(), it.spec(), it.kernel());
      case Mismatch.Unevaluated it -> after(it.path()) + ", TLC cannot evaluate the spec";
      case Mismatch.Violation(var properties, var behaviour) ->
          after(behaviour.steps().stream().skip(1).map(TraceStep::action).toList())
              + (properties.isEmpty()
                  ? ", the spec has a deadlock"
                  : ", " + properties.getFirst() + " does not hold in the spec");
    };
  }

  /// Returns the end of the trace that leads to a mismatch.
  public static TraceEnd end(Mismatch mismatch) {
    return mismatch instanceof Mismatch.Steps steps
        ? new TraceEnd.Disputed(steps.extra().getFirst().action().toString())
        : new TraceEnd.Finite();
  }

  /// Returns the beginning of a sentence about the state at the end of a path.
  static String after(List<ActionCall> path) {
    return path.isEmpty()
        ? "In the initial state"
        : "After step %s, %s".formatted(path.size(), path.getLast());
  }

  private static String ofStep(int number, ExtraStep extra, Unmatched unmatched) {
    var action = extra.action();
    var differences = action.equals(extra.nearest()) ? extra.differences() : List.<Difference>of();
    boolean isUnnamed = extra.nearest() == null && !extra.differences().isEmpty();
    if (isUnnamed && !unmatched.spec().isEmpty() && !unmatched.javaSide().isEmpty()) {
      var ours = unmatched.javaSide().getFirst();
      action = ours.action();
      differences =
          unmatched.spec().stream()
              .map(it -> Diff.between(it.state(), ours.state()))
              .min(Comparator.comparingInt(List::size))
              .orElseThrow();
    }
    var side = extra.side() == Side.SPEC ? "spec" : "class";
    return "Step %s, %s, %s"
        .formatted(
            number,
            action,
            differences.isEmpty()
                ? "is allowed only by the " + side
                : "gives different states: " + first(differences));
  }

  private static String first(List<Difference> differences) {
    return of(differences.getFirst(), "spec", "class");
  }

  /// Describes a difference between the values of two sides, which have these names.
  public static String of(Difference difference, String left, String right) {
    if (!difference.concernsSets()) {
      return "%s is %s in the %s, and %s in the %s"
          .formatted(
              difference.path(), text(difference.left()), left, text(difference.right()), right);
    }
    var parts = new ArrayList<String>();
    addElements(parts, difference.left(), left);
    addElements(parts, difference.right(), right);
    return difference.pathOfSets() + " has " + String.join(", and ", parts);
  }

  private static void addElements(List<String> parts, @Nullable Value elements, String side) {
    if (elements instanceof SetOf set && set.size() > 0) {
      parts.add(text(set.elements().getFirst()) + " only in the " + side);
    }
  }

  private static String text(@Nullable Value value) {
    return value == null ? "absent" : Excerpt.of(value.toString(), MAX_VALUE_LENGTH);
  }
}
