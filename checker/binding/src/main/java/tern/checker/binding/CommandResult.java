package tern.checker.binding;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import tern.harness.Paper;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a protocol. Each output form is computed only if the command asks for it.
///
/// @param holds returns whether nothing is violated. It throws a [tern.tla.UserError] if the check
///   ran out of time, so a command should print the partial result before calling it.
/// @param text the result as human-readable text, ending in a line break
/// @param counterexample the trace of the first violation, if that violation has a trace
/// @param pageCommand the `tern` arguments that show a violation in a browser; empty if it is
///   enough to add `--format html` to the running command
public record CommandResult(
    BooleanSupplier holds,
    Function<Paper, String> text,
    Supplier<ObjectNode> json,
    Supplier<Optional<TraceView>> counterexample,
    String pageCommand) {
  /// Joins lines into a text that ends in a line break.
  public static String text(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }
}
