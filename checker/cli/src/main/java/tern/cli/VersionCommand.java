package tern.cli;

import picocli.CommandLine.Command;
import tern.binding.Installation;
import tern.cli.command.Release;
import tern.cli.command.Subcommand;
import tern.harness.Verdict;

/// The command `tern version`, which prints the versions of Tern and the JDK.
@Command(
    name = "version",
    description = {
      "Shows the versions of Tern and the JDK.",
      "Exit code: 0.",
    },
    footer = "  tern version")
final class VersionCommand extends Subcommand {

  @Override
  protected Verdict run() {
    out().println("tern  " + Release.VERSION);
    out().println("java  " + Runtime.version() + " in " + System.getProperty("java.home"));
    out().println("home  " + Installation.home());
    return Verdict.PASSED;
  }
}
