package tern.checker.cli;

import java.util.HashSet;
import java.util.Set;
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
  private final Set<String> printed = new HashSet<>();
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
    var paper = isText ? formats.paper() : Paper.PLAIN;
    var text = binding.violationText(violation, (StateGraph<S, E>) graph, paper);
    if (!isText) {
      text.ifPresent(held::add);
    } else if (text.isPresent() && printed.add(text.get())) {
      progress.clear();
      formats.print(_ -> text.get(), command.out());
    }
  }

  /// Prints the rest of the search's result, and returns whether no property is violated.
  boolean finish(CommandResult result) {
    return command.print(result, formats, printed);
  }
}
