package tern.binding;

import java.util.List;
import java.util.Optional;
import tern.engine.report.Paper;
import tern.engine.verdict.Judgement;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a protocol, as every command prints it.
public interface CommandResult {
  /// Returns the facts from which the verdict and the exit code follow.
  Judgement judgement();

  /// Returns the result as text that ends in a line break.
  String text(Paper paper, Detail detail);

  /// Returns the [#text(Paper, Detail)] without the violations that a search has reported as it
  /// found them.
  default String summary(Paper paper, Detail detail) {
    return text(paper, detail);
  }

  /// Returns the text for the terminal if the counterexample goes to a file.
  default String verdict(Paper paper) {
    return text(paper, Detail.BRIEF);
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
