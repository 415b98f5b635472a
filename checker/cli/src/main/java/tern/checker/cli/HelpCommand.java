package tern.checker.cli;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tern.tla.UserError;

/// `tern help`.
@Command(
    name = "help",
    description = {
      "Lists the commands, or shows the help of one.",
      "Exit code: 0 shown, 2 there is no such command.",
    },
    footerHeading = "%nExample:%n",
    footer = "  tern help check")
final class HelpCommand implements Callable<Integer> {
  @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "A command.")
  private List<String> words = List.of();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    var command = spec.parent().commandLine();
    for (var word : words) {
      var next = command.getSubcommands().get(word);
      if (next == null) {
        throw new UserError(Main.unmatched(command, word) + " (see tern help)");
      }
      command = next;
    }
    var out = spec.commandLine().getOut();
    command.usage(out);
    out.flush();
    return Main.HOLDS;
  }
}
