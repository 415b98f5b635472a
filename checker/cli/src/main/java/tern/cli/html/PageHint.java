package tern.cli.html;

import java.io.PrintWriter;
import java.util.ArrayList;
import picocli.CommandLine.Model.CommandSpec;
import tern.binding.Installation;
import tern.engine.text.Plain;
import tern.engine.text.Shell;

/// Prints the command that opens a counterexample in a browser, if standard output is a terminal.
public final class PageHint {

  private PageHint() {}

  /// Prints a hint that suggests running the current command again with `--format html`.
  public static void printRerun(CommandSpec command) {
    printRerun(command, "--format html");
  }

  /// Like [#printRerun(CommandSpec)], and adds `option` with `value` unless the command has it.
  public static void printRerun(CommandSpec command, String option, String value) {
    boolean given = command.commandLine().getParseResult().hasMatchedOption(option);
    printRerun(command, (given ? "" : option + " " + value + " ") + "--format html");
  }

  private static void printRerun(CommandSpec command, String addedOptions) {
    var words = new ArrayList<String>();
    var given = command.root().commandLine().getParseResult().expandedArgs().iterator();
    while (given.hasNext()) {
      var word = given.next();
      if (word.equals("--format") && given.hasNext()) {
        given.next();
      } else if (!word.startsWith("--format=")) {
        words.add(Shell.quoted(word));
      }
    }
    int end = words.contains("--") ? words.indexOf("--") : words.size();
    words.add(end, addedOptions);
    print(String.join(" ", words), command.commandLine().getOut());
  }

  /// Returns a hint that suggests a text diagram, for output that does not go to a terminal.
  public static String diagram(String command) {
    return Plain.of("For a diagram: " + Installation.COMMAND + " " + command);
  }

  /// Prints a hint that suggests running `tern` with the arguments in `command`. Does nothing if
  /// `command` is empty.
  public static void print(String command, PrintWriter out) {
    if (Browser.isTerminal() && !command.isEmpty()) {
      out.println("To step through the trace in a browser:");
      out.println(Plain.of("  " + Installation.COMMAND + " " + command));
      out.flush();
    }
  }
}
