package tern.checker.cli.command;

import java.util.Set;
import tern.checker.binding.CommandResult;
import tern.checker.binding.TraceView;
import tern.checker.binding.ViolationText;
import tern.checker.cli.html.Browser;
import tern.checker.cli.html.PageHint;
import tern.harness.Paper;

/// Prints a command's result as JSON, as text, or as its counterexample in the chosen format.
public record ResultPrinter(BindingCommand command, FormatOptions formats) {
  /// Prints a result, and returns whether no property is violated.
  public boolean print(CommandResult result) {
    return printRest(result, Set.of());
  }

  /// Prints a result without the violations that have been `printed`, and returns whether no
  /// property is violated.
  public boolean printRest(CommandResult result, Set<ViolationText.Key> printed) {
    if (command.json) {
      command.print(result.json().toString());
    } else if (formats.printsDiagram()) {
      printText(result, printed);
    } else {
      result
          .counterexample()
          .ifPresentOrElse(trace -> printTrace(trace, result), () -> printText(result, printed));
    }
    command.out().flush();
    return result.holds();
  }

  private void printTrace(TraceView trace, CommandResult result) {
    formats.print(trace, command.out());
    if (formats.writesFile()) {
      command.err().print(result.verdict(Paper.PLAIN));
      command.err().flush();
    }
  }

  private void printText(CommandResult result, Set<ViolationText.Key> printed) {
    command.out().print(result.text(formats.paper(), command.detail(), printed));
    var pageCommand = result.pageCommand();
    if (pageCommand.isPresent()) {
      PageHint.print(pageCommand.get(), command.out());
    } else if (Browser.isTerminal() && result.counterexample().isPresent()) {
      PageHint.printRerun(command.spec);
    }
  }
}
