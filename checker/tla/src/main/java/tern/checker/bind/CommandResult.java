package tern.checker.bind;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import tern.harness.Paper;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a protocol. A command computes only the form that the user asks for.
///
/// @param holds whether nothing is violated. If the check ran out of time, this throws a
///   [tern.tla.UserError], so a command prints the partial result first.
/// @param text the result for a reader, ending in a line break
/// @param counterexample the trace of the first violation, if it has one
/// @param pageCommand the arguments with which `tern` shows a violation in a browser; empty if the
///   running command does so with `--format html`
public record CommandResult(
    BooleanSupplier holds,
    Function<Paper, String> text,
    Supplier<ObjectNode> json,
    Supplier<Optional<TraceView>> counterexample,
    String pageCommand) {
  /// Joins lines to a text that ends in a line break.
  public static String text(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }
}
