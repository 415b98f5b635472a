package tern.checker.cli.verify;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.Binding;
import tern.checker.binding.CommandResult;
import tern.checker.binding.RunningCheck;
import tern.checker.binding.ViolationText;
import tern.checker.cli.command.BindingCommand;
import tern.checker.cli.command.FormatOptions;
import tern.checker.cli.command.ResultPrinter;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.InvalidProtocolException;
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
  private final ExploreStatus status;
  private final Set<ViolationText.Key> printed = new HashSet<>();
  private final FoundSoFar withheld = new FoundSoFar();
  private final Function<Paper, List<ViolationText>> otherViolations;
  private final UntilHint hint;
  private boolean hasOtherViolation;

  // The graph and the state in which an error has ended the search, if one has.
  private @Nullable StateGraph<S, E> failedGraph;
  private int failedState;

  /// Creates a printer.
  ///
  /// @param otherViolations returns the texts of the new violations that were not found by the
  ///   search itself
  ViolationPrinter(
      BindingCommand command,
      Binding<S, ?, E> binding,
      FormatOptions formats,
      StatusLine progress,
      UntilHint hint,
      Function<Paper, List<ViolationText>> otherViolations) {
    this.otherViolations = otherViolations;
    this.command = command;
    this.binding = binding;
    this.formats = formats;
    this.progress = progress;
    this.hint = hint;
    var expected = binding.expectedSize().stream().mapToLong(Binding.Size::states).findFirst();
    this.status = new ExploreStatus(progress, binding.name(), expected);
  }

  @Override
  public void at(int states, int waiting, long transitions, int depth) {
    for (var text : otherViolations.apply(paper())) {
      hasOtherViolation = true;
      print(text);
    }
    withheld.at(states);
    hint.printIfDue();
    status.at(states, waiting, transitions, depth);
  }

  @Override
  public void beginRound(int number) {
    status.beginRound(number);
  }

  @Override
  public boolean knowsViolation() {
    return hasOtherViolation;
  }

  @Override
  @SuppressWarnings("unchecked") // the graph is that of the binding
  public void found(String violation, StateGraph<?, ?> graph) {
    binding.violationText(violation, (StateGraph<S, E>) graph, paper()).ifPresent(this::print);
  }

  @Override
  @SuppressWarnings("unchecked") // the graph is that of the binding
  public void failedIn(int state, StateGraph<?, ?> graph) {
    failedState = state;
    failedGraph = (StateGraph<S, E>) graph;
  }

  /// Prints the result of a search that has ended with an error, and returns false. Throws the
  /// error unless a property is violated.
  boolean finishAfter(InvalidProtocolException error, RunningCheck<S, E> check) {
    return finish(
        Optional.ofNullable(failedGraph)
            .flatMap(it -> check.afterError(it, failedState, error))
            .orElseThrow(() -> error));
  }

  private boolean isText() {
    return !command.json && formats.printsDiagram();
  }

  private Paper paper() {
    return isText() ? formats.paper() : Paper.PLAIN;
  }

  private void print(ViolationText violation) {
    hint.violationFound();
    if (!isText()) {
      withheld.add(violation.text());
    } else if (printed.add(violation.key())) {
      progress.clear();
      formats.print(_ -> violation.text(), command.out());
    }
  }

  /// Prints the rest of the search's result, and returns whether no property is violated.
  boolean finish(CommandResult result) {
    return new ResultPrinter(command, formats).printRest(result, printed);
  }
}
