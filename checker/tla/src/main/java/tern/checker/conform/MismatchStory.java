package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Fn;
import tern.checker.value.SpecState;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.engine.text.Plain;

/// Formats a [Mismatch] as text: the steps that lead to it, then what differs between the two
/// sides.
public final class MismatchStory {
  private static final int MAX_DIFFERENCES = 20;

  private final Function<ActionCall, String> actionText;
  private final List<String> lines = new ArrayList<>();

  private final String javaSide;

  private final MismatchDetails details;

  private MismatchStory(
      String javaSide, Function<ActionCall, String> names, MismatchDetails details) {
    this.details = details;
    this.javaSide = javaSide;
    this.actionText = names;
  }

  /// Returns the lines that describe a mismatch, with actions in TLA+ notation.
  public static List<String> tell(Mismatch mismatch) {
    return tell(mismatch, "kernel", ActionCall::toString);
  }

  /// Returns the lines that describe a mismatch.
  ///
  /// @param javaSide the name for the Java side in the text, such as `kernel`
  /// @param names formats an action
  public static List<String> tell(
      Mismatch mismatch, String javaSide, Function<ActionCall, String> names) {
    return tell(
        mismatch, /* start= */ null, new MismatchStory(javaSide, names, MismatchDetails.NONE));
  }

  /// Returns the lines that describe a mismatch of a user's class, whose path begins in `start`
  /// unless that is null.
  static List<String> ofClass(Mismatch mismatch, @Nullable Value start, MismatchDetails details) {
    return tell(mismatch, start, new MismatchStory("class", ActionCall::toString, details));
  }

  private static List<String> tell(Mismatch mismatch, @Nullable Value start, MismatchStory report) {
    switch (mismatch) {
      case Mismatch.Beginning beginning -> report.addBeginning(beginning);
      case Mismatch.Violation violation -> report.addViolation(violation);
      case Mismatch.Steps(var path, var _, var extra) -> {
        report.addPath(start, path);
        for (var step : extra) {
          report.addExtraStep(step);
          report
              .details
              .ofExtraSteps()
              .getOrDefault(step, List.of())
              .forEach(it -> report.lines.add("  " + it));
        }
      }
      case Mismatch.Truth(var path, var _, var predicate, var spec, var kernel) -> {
        report.addPath(start, path);
        report.lines.add(
            "%s is %s in the spec and %s in the %s."
                .formatted(predicate, spec, kernel, report.javaSide));
      }
      case Mismatch.Unevaluated(var path, var _, var problem) -> {
        report.addPath(start, path);
        report.lines.add("TLC cannot evaluate the spec in this state:");
        problem.lines().forEach(line -> report.lines.add("  " + line.strip()));
      }
    }
    return report.lines.stream().map(Plain::of).toList();
  }

  /// Returns the lines of a path, which begins in `start` unless that is null.
  static List<String> steps(@Nullable Value start, List<ActionCall> path) {
    var report = new MismatchStory("class", ActionCall::toString, MismatchDetails.NONE);
    report.addPath(start, path);
    return report.lines.stream().map(Plain::of).toList();
  }

  /// Formats a state as its variables with their values, such as `x = 1, y = {}`.
  static String variables(Value state) {
    if (!(state instanceof Fn record) || !record.isRecord()) {
      return state.toString();
    }
    var variables = new ArrayList<String>();
    for (int i = 0; i < record.size(); i++) {
      variables.add(((Str) record.keys().get(i)).text() + " = " + record.values().get(i));
    }
    return String.join(", ", variables);
  }

  private void addBeginning(Mismatch.Beginning it) {
    // There are differences only if each side has an initial state that the other lacks.
    boolean bothHaveExtra = !it.differences().isEmpty();
    if (bothHaveExtra && it.spec().size() == 1) {
      lines.add("The spec and the %s have different initial states:".formatted(javaSide));
      addDifferences(it.differences());
      return;
    }
    boolean specHasJavaState = it.spec().contains(it.kernel());
    if (bothHaveExtra || specHasJavaState) {
      lines.add("Only the spec begins with " + variables(it.spec().getFirst()) + ".");
    }
    if (!specHasJavaState) {
      lines.add("Only the " + javaSide + " begins with " + variables(it.kernel()) + ".");
    }
    if (it.spec().isEmpty()) {
      lines.add("The spec has no initial state.");
    }
  }

  private void addViolation(Mismatch.Violation violation) {
    var properties = violation.properties();
    lines.add(
        switch (properties.size()) {
          case 0 -> "The spec has a deadlock, and its .cfg file says CHECK_DEADLOCK TRUE.";
          case 1 -> properties.getFirst() + " is violated in the spec.";
          default -> "One of " + String.join(", ", properties) + " is violated in the spec.";
        });
    var steps = violation.behaviour().steps();
    if (!steps.isEmpty()) {
      addStart(steps.getFirst().state(), steps.size() - 1);
    }
    for (int i = 1; i < steps.size(); i++) {
      addStep(i, steps.get(i).action());
      addChanges(Diff.between(steps.get(i - 1).state(), steps.get(i).state()));
    }
    var loop = violation.behaviour().loop();
    if (loop != null && loop.action().equals(ActionCall.STUTTER)) {
      lines.add("Then the spec stays in this state forever.");
    } else if (loop != null) {
      var target =
          loop.backTo() == 0 ? "the initial state" : "the state after step " + loop.backTo();
      lines.add(
          "Then %s leads back to %s, and this repeats forever."
              .formatted(actionText.apply(loop.action()), target));
    }
  }

  private void addChanges(List<Difference> changes) {
    for (var change : changes) {
      SpecState.describe(change).forEach(it -> lines.add("      • " + it));
    }
  }

  private void addPath(@Nullable Value start, List<ActionCall> path) {
    if (start != null) {
      addStart(start, path.size());
    } else if (path.isEmpty()) {
      lines.add("In the initial state:");
    }
    for (int i = 0; i < path.size(); i++) {
      addStep(i + 1, path.get(i));
      details.ofStep(i).forEach(it -> lines.add("        " + it));
    }
  }

  private void addStart(Value state, int stepsAfter) {
    lines.add((stepsAfter == 0 ? "In" : "From") + " the initial state " + variables(state) + ":");
  }

  private void addStep(int number, ActionCall action) {
    lines.add("%4s  %s".formatted(number, actionText.apply(action)));
  }

  private void addExtraStep(ExtraStep extra) {
    var side = extra.side();
    var nearest = extra.nearest();
    var action = actionText.apply(extra.action());
    // Differences without a nearest step are the step's own changes: names were not compared.
    if (nearest == null && !extra.differences().isEmpty()) {
      lines.add("Then only the %s can make this change, by %s:".formatted(name(side), action));
      addChanges(extra.differences());
      return;
    }
    if (nearest != null && nearest.equals(extra.action())) {
      lines.add("Then " + action + " gives different states:");
    } else {
      lines.add("Then only the " + name(side) + " allows " + action + ".");
      if (nearest == null) {
        return;
      }
      lines.add(
          "  The closest step that the "
              + name(side.other())
              + " allows is "
              + actionText.apply(nearest)
              + (extra.differences().isEmpty() ? ", which gives the same state." : ":"));
    }
    addDifferences(extra.differences());
  }

  private void addDifferences(List<Difference> differences) {
    differences.stream().limit(MAX_DIFFERENCES).forEach(this::addDifference);
    if (differences.size() > MAX_DIFFERENCES) {
      lines.add("  ... and " + (differences.size() - MAX_DIFFERENCES) + " more differences");
    }
  }

  private void addDifference(Difference difference) {
    boolean isSet = difference.concernsSets();
    var path =
        isSet ? "elements of " + difference.pathOfSets() + " on one side only" : difference.path();
    lines.add(
        "  %s: spec %s, %s %s"
            .formatted(path, text(difference.left()), javaSide, text(difference.right())));
  }

  private String name(Side side) {
    return side == Side.KERNEL ? javaSide : side.toString();
  }

  private static String text(@Nullable Value value) {
    return value == null ? "nothing" : value.toString();
  }
}
