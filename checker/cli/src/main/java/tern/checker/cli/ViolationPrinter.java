package tern.checker.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tern.checker.binding.Binding;
import tern.checker.binding.CommandResult;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.StateGraph;
import tern.harness.Paper;
import tern.tla.support.FoundSoFar;
import tern.tla.support.StatusLine;

/// Shows the progress of a search, and prints each violation as soon as the search finds it.
final class ViolationPrinter<S, E> implements ExploreProgress {
  private final BindingCommand command;
  private final Binding<S, ?, E> binding;
  private final FormatOptions formats;
  private final StatusLine progress;
  private final ExploreStatus line;
  private final List<String> printed = new ArrayList<>();
  private final FoundSoFar held = new FoundSoFar();

  ViolationPrinter(
      BindingCommand command,
      Binding<S, ?, E> binding,
      FormatOptions formats,
      StatusLine progress) {
    this.command = command;
    this.binding = binding;
    this.formats = formats;
    this.progress = progress;
    var expected = binding.expectedSize().stream().mapToLong(Binding.Size::states).findFirst();
    this.line = new ExploreStatus(progress, binding.name(), expected);
  }

  @Override
  public void at(int states, int waiting, long transitions, int depth) {
    held.at(states);
    line.at(states, waiting, transitions, depth);
  }

  @Override
  @SuppressWarnings("unchecked") // the graph is that of the binding
  public void found(String violation, StateGraph<?, ?> graph) {
    boolean isText = !command.json && formats.printsDiagram();
    var text =
        binding.describe(
            violation, (StateGraph<S, E>) graph, isText ? formats.paper() : Paper.PLAIN);
    if (!isText) {
      held.add(text);
    } else if (!printed.contains(text)) {
      printed.add(text);
      progress.clear();
      formats.print(_ -> text, command.out());
    }
  }

  /// Returns `result` without the parts of its text that have been printed.
  CommandResult remainderOf(CommandResult result) {
    return new CommandResult(
        result.holds(),
        result.text().andThen(this::remainderOf),
        result.json(),
        result.counterexample(),
        result.pageCommand());
  }

  private String remainderOf(String text) {
    return printed.stream()
        .reduce(text, (rest, part) -> rest.replaceFirst(Pattern.quote(part), ""));
  }
}
