package tern.cli;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.cli.command.Subcommand;
import tern.harness.Verdict;
import tern.support.UserError;

/// The command `tern help`, which lists the commands or describes one command.
@Command(
    name = "help",
    description = {
      "Lists the commands, or shows the help of one command.",
      "Exit code: 0 the help was shown; 2 unknown command.",
    },
    footer = "  tern help check")
final class HelpCommand extends Subcommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "The command to describe (default: list the commands).")
  private List<String> words = List.of();

  @Option(
      names = "--all",
      description = "Also list the commands for Tern's maintainers (default: off).")
  private boolean all;

  @Override
  protected Verdict run() {
    var command = spec.parent().commandLine();
    HelpLayout.install(command, all);
    for (var word : words) {
      var next = command.getSubcommands().get(word);
      if (next == null) {
        throw new UserError(Main.unmatched(command, word) + " (see tern help)");
      }
      command = next;
    }
    command.usage(out());
    return Verdict.PASSED;
  }
}
