package tern.checker.bind;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import tern.harness.Paper;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a protocol. Each output form is computed only if the command asks for it.
///
/// @param holds whether nothing is violated. If the check ran out of time, this throws a
///   [tern.tla.UserError], so a command prints the partial result first.
/// @param text the result as human-readable text, ending in a line break
/// @param counterexample the trace of the first violation, if it has one
/// @param pageCommand the `tern` arguments that show a violation in a browser; empty if adding
///   `--format html` to the running command does so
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
