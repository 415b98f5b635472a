package tern.checker.cli;

import picocli.CommandLine.Command;
import tern.checker.binding.Installation;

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
  boolean run() {
    out().println("tern  " + Main.VERSION);
    out().println("java  " + Runtime.version() + " in " + System.getProperty("java.home"));
    out().println("home  " + Installation.home());
    return true;
  }
}
