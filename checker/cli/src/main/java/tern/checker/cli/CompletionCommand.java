package tern.checker.cli;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `tern completion`.
@Command(
    name = "completion",
    description = {
      "Prints a completion script for bash and zsh.",
      "Exit code: 0.",
    },
    footerHeading = "%nExample, for the shell that is open:%n",
    footer = "  eval \"$(checker/tern completion)\"")
final class CompletionCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    var tern = spec.parent();
    var out = spec.commandLine().getOut();
    out.print(AutoComplete.bash(tern.name(), tern.commandLine()));
    out.flush();
    return Main.HOLDS;
  }
}
