package tern.checker.cli;

import picocli.CommandLine.Command;
import tern.tla.UserError;

/// The command `tern ceph`, which groups the commands that work with real Ceph.
@Command(
    name = "ceph",
    description = {
      "Installs real Ceph, and reproduces the findings on it.",
      "Exit code: 0 success; 1 a finding was not confirmed; 2 bad input or environment.",
    },
    subcommands = {CephInstallCommand.class, CephReproduceCommand.class, CephRecordCommand.class},
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {"  tern ceph install reef", "  tern ceph reproduce alone-in-doubt --release reef"})
final class CephCommand extends Subcommand {
  @Override
  boolean run() {
    throw new UserError("name a command: tern ceph install, or tern ceph reproduce");
  }
}
