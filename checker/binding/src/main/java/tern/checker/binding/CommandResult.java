package tern.checker.binding;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.harness.Paper;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a protocol, as every command prints it.
public interface CommandResult {
  /// Whether nothing is violated. Throws a [tern.tla.UserError] if the check ran out of time, so a
  /// command should print the partial result first.
  boolean holds();

  /// Returns the result as text that ends in a line break.
  ///
  /// @param printed the [violations][Binding#violationText] that the user has seen during the
  ///   search, and that the result leaves out
  String text(Paper paper, Detail detail, Set<ViolationText.Key> printed);

  /// Returns the text for the terminal if the counterexample goes to a file.
  default String verdict(Paper paper) {
    return text(paper, Detail.BRIEF, Set.of());
  }

  /// Returns the lines that name the violations again, for the end of a search that has stopped.
  default String results() {
    return "";
  }

  ObjectNode json();

  /// Returns the trace of the first violation, if that violation has a trace.
  default Optional<TraceView> counterexample() {
    return Optional.empty();
  }

  /// Returns the `tern` arguments that show a violation in a browser; empty if it is enough to add
  /// `--format html` to the running command.
  default Optional<String> pageCommand() {
    return Optional.empty();
  }

  /// Returns the `tern` arguments that draw a violation which the text only lists.
  default Optional<String> diagramCommand() {
    return Optional.empty();
  }

  /// Joins lines into a text that ends in a line break.
  static String text(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }
}
