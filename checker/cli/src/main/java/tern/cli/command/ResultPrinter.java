package tern.cli.command;

import java.util.function.BiFunction;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.binding.report.ResultJson;
import tern.cli.html.Browser;
import tern.cli.html.PageHint;
import tern.engine.report.Paper;

/// Prints a command's result as JSON, as text, or as its counterexample in the chosen format.
public record ResultPrinter(BindingCommand command, FormatOptions formats) {
  /// Prints a result.
  public void print(CommandResult result) {
    print(result, result::text);
  }

  /// Like [#print], after a search that has printed its violations if the output is text.
  public void printRest(CommandResult result) {
    print(result, formats.printsDiagram() ? result::summary : result::text);
  }

  private void print(CommandResult result, BiFunction<Paper, Detail, String> text) {
    if (command.json) {
      command.print(ResultJson.addVerdict(result.json(), result.judgement()).toString());
    } else if (formats.printsDiagram()) {
      printText(result, text);
    } else {
      result
          .counterexample()
          .ifPresentOrElse(trace -> printTrace(trace, result), () -> printText(result, text));
    }
    command.out().flush();
  }

  private void printTrace(TraceView trace, CommandResult result) {
    formats.print(trace, command.out());
    if (formats.writesFile()) {
      command.err().print(result.verdict(Paper.PLAIN));
      command.err().flush();
    }
  }

  private void printText(CommandResult result, BiFunction<Paper, Detail, String> text) {
    command.out().print(text.apply(formats.paper(), command.detail()));
    var pageCommand = result.pageCommand();
    if (pageCommand.isPresent()) {
      PageHint.print(pageCommand.get(), command.out());
    } else if (Browser.isTerminal() && result.counterexample().isPresent()) {
      PageHint.printRerun(command.spec);
    }
  }
}
