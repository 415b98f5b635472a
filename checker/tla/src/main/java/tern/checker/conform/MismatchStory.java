package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;
import tern.checker.value.Value;

/// Formats a [Mismatch] as text: the steps that lead to it, then what differs between the two
/// sides.
public final class MismatchStory {
  private static final int MAX_DIFFERENCES = 20;

  private final Function<ActionCall, String> names;
  private final List<String> lines = new ArrayList<>();

  private final String java;

  private MismatchStory(String java, Function<ActionCall, String> names) {
    this.java = java;
    this.names = names;
  }

  /// Returns the lines that describe a mismatch, with actions in TLA+ notation.
  public static List<String> tell(Mismatch mismatch) {
    return tell(mismatch, "kernel", ActionCall::toString);
  }

  /// Returns the lines that describe a mismatch.
  ///
  /// @param java the name for the Java side in the text, such as `kernel`
  /// @param names formats an action
  public static List<String> tell(
      Mismatch mismatch, String java, Function<ActionCall, String> names) {
    var story = new MismatchStory(java, names);
    switch (mismatch) {
      case Mismatch.Beginning(_, _, var differences) -> {
        story.lines.add("The spec and the %s have different initial states:".formatted(java));
        story.differences(differences);
      }
      case Mismatch.Steps(var path, _, var extra) -> {
        story.path(path);
        extra.forEach(story::extra);
      }
      case Mismatch.Truth(var path, _, var predicate, var spec, var kernel) -> {
        story.path(path);
        story.lines.add(
            predicate
                + " is "
                + text(spec)
                + " in the spec and "
                + text(kernel)
                + " in the "
                + java
                + ".");
      }
      case Mismatch.Unevaluated(var path, _, var problem) -> {
        story.path(path);
        story.lines.add("TLC cannot evaluate the spec in this state:");
        problem.lines().forEach(line -> story.lines.add("  " + line.strip()));
      }
    }
    return story.lines;
  }

  private void path(List<ActionCall> path) {
    if (path.isEmpty()) {
      lines.add("In the initial state:");
    }
    for (int i = 0; i < path.size(); i++) {
      lines.add("%4d  %s".formatted(i + 1, names.apply(path.get(i))));
    }
  }

  private void extra(ExtraStep extra) {
    var side = extra.side();
    var nearest = extra.nearest();
    var action = names.apply(extra.action());
    if (nearest != null && nearest.equals(extra.action())) {
      lines.add("Then " + action + " gives different states:");
    } else {
      lines.add("Then only the " + name(side) + " allows " + action + ".");
      if (nearest == null) {
        lines.add("  The " + name(side.other()) + " does not allow this action in this state.");
        return;
      }
      lines.add(
          "  The closest step that the "
              + name(side.other())
              + " allows is "
              + names.apply(nearest)
              + ":");
    }
    differences(extra.differences());
  }

  private void differences(List<Difference> differences) {
    differences.stream().limit(MAX_DIFFERENCES).forEach(this::difference);
    if (differences.size() > MAX_DIFFERENCES) {
      lines.add("  ... and " + (differences.size() - MAX_DIFFERENCES) + " more differences");
    }
  }

  private void difference(Difference difference) {
    lines.add(
        "  %s: spec %s, %s %s"
            .formatted(difference.path(), text(difference.left()), java, text(difference.right())));
  }

  private String name(Side side) {
    return side == Side.KERNEL ? java : side.toString();
  }

  private static String text(@Nullable Value value) {
    return value == null ? "nothing" : value.toString();
  }

  private static String text(boolean truth) {
    return truth ? "true" : "false";
  }
}
