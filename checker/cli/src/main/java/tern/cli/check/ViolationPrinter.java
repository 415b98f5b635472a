package tern.cli.check;

import tern.binding.Binding;
import tern.binding.CommandResult;
import tern.binding.RunningCheck;
import tern.cli.command.BindingCommand;
import tern.cli.command.FormatOptions;
import tern.cli.command.ResultPrinter;
import tern.cli.command.UntilHint;
import tern.engine.report.Paper;
import tern.engine.run.CheckListener;
import tern.harness.Check;
import tern.harness.Result;
import tern.harness.Violation;
import tern.support.FoundSoFar;
import tern.support.StatusLine;

/// Shows the progress of a check, and prints each violation as soon as it is known.
final class ViolationPrinter<S, E> implements CheckListener<S, E> {
  private final BindingCommand command;
  private final RunningCheck<S, E> check;
  private final FormatOptions formats;
  private final StatusLine progress = new StatusLine();
  private final ExploreStatus status;
  private final FoundSoFar withheld = new FoundSoFar();
  private final UntilHint hint;
  private boolean hasOtherViolation;

  ViolationPrinter(
      BindingCommand command,
      Binding<S, ?, E> binding,
      RunningCheck<S, E> check,
      FormatOptions formats,
      UntilHint hint) {
    this.command = command;
    this.check = check;
    this.formats = formats;
    this.hint = hint;
    var expected = binding.expectedSize().stream().mapToLong(Binding.Size::states).findFirst();
    this.status = new ExploreStatus(progress, binding.name(), expected);
  }

  /// Runs a check, and removes its progress line.
  Result<S, E> run(Check<S, E> search) {
    try (progress) {
      return check.extend(search).run(this);
    }
  }

  /// Prints a line on standard error, apart from the progress line.
  void note(String line) {
    progress.clear();
    command.note(line);
  }

  @Override
  public void at(int states, int waiting, long transitions, int depth) {
    printOtherViolations();
    withheld.at(states);
    hint.printIfDue();
    status.at(states, waiting, transitions, depth);
  }

  private void printOtherViolations() {
    for (var violation : check.newViolations()) {
      hasOtherViolation = true;
      found(violation);
    }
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
  public void found(Violation<S, E> violation) {
    if (!check.confirms(violation)) {
      return;
    }
    boolean isText = !command.json && formats.printsDiagram();
    var text = check.text(violation, isText ? formats.paper() : Paper.PLAIN);
    hint.violationFound();
    if (isText) {
      progress.clear();
      formats.print(_ -> text, command.out());
    } else {
      withheld.add(text);
    }
  }

  /// Prints the rest of the result.
  void finish(CommandResult result) {
    printOtherViolations();
    new ResultPrinter(command, formats).printRest(result);
  }
}
