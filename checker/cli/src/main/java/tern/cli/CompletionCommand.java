package tern.cli;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import tern.cli.command.Subcommand;
import tern.harness.Verdict;

/// The command `tern completion`, which prints a shell completion script.
@Command(
    name = "completion",
    description = {
      "Prints a completion script for bash and zsh.",
      "Exit code: 0.",
    },
    footerHeading = "%nExample, for the current shell:%n",
    footer = "  eval \"$(checker/tern completion)\"")
final class CompletionCommand extends Subcommand {

  @Override
  protected Verdict run() {
    var tern = spec.parent();
    out().print(AutoComplete.bash(tern.name(), tern.commandLine()));
    return Verdict.PASSED;
  }
}
