package tern.cli.lab;

import picocli.CommandLine.Command;
import tern.cli.command.Subcommand;
import tern.harness.Verdict;
import tern.support.UserError;

/// The command `tern ceph`, which groups the commands that work with real Ceph.
@Command(
    name = "ceph",
    description = {
      "Explains real Ceph's crashes and logs, and reproduces findings.",
      "Exit code: 0 success; 1 as the command says; 2 bad input or environment.",
    },
    subcommands = {
      CephInstallCommand.class,
      CephReproduceCommand.class,
      CephCrashCommand.class,
      CephLogCommand.class,
      CephRecordCommand.class
    },
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {"  tern ceph install reef", "  tern ceph reproduce alone-in-doubt --release reef"})
public final class CephCommand extends Subcommand {
  @Override
  protected Verdict run() {
    throw new UserError(
        "name a command: crash, log, install, reproduce or record (see tern ceph --help)");
  }
}
