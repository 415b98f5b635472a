package tern.checker.page;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import tern.checker.check.Violation;
import tern.checker.model.Installation;
import tern.harness.Plain;
import tern.tla.trace.TraceHead;
import tern.words.story.Actions;

/// The command that opens a counterexample in a browser. It is printed on a terminal only.
public final class PageHint {
  private static final String HTML = " --format html";

  private PageHint() {}

  /// The running command once more, in the other format.
  public static void again(CommandSpec command) {
    var words = new ArrayList<String>();
    var given = command.root().commandLine().getParseResult().expandedArgs().iterator();
    while (given.hasNext()) {
      var word = given.next();
      if (word.equals("--format") && given.hasNext()) {
        given.next();
      } else if (!word.startsWith("--format=")) {
        words.add(TraceHead.quoted(word));
      }
    }
    int end = words.contains("--") ? words.indexOf("--") : words.size();
    words.add(end, HTML.strip());
    print(String.join(" ", words), command.commandLine().getOut());
  }

  /// The first of some violations, if there is one.
  ///
  /// @param model the words that choose the model
  public static void of(String model, List<Violation> violations, PrintWriter out) {
    if (violations.isEmpty()) {
      return;
    }
    var first = violations.getFirst();
    var steps = first.trace().stream().map(Actions::text).collect(joining(";"));
    first
        .situation()
        .ifPresentOrElse(
            situation -> html("find " + model + " " + TraceHead.quoted(situation), out),
            () -> print("page " + model + " --steps " + TraceHead.quoted(steps), out));
  }

  /// A command that prints a trace.
  public static void html(String command, PrintWriter out) {
    print(command + HTML, out);
  }

  private static void print(String command, PrintWriter out) {
    if (Browser.isWatched()) {
      out.println("To step through it in a browser:");
      out.println(Plain.of("  " + Installation.COMMAND + " " + command));
      out.flush();
    }
  }
}
