package tern.cli.ceph;

import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tern.kernel.Repair;
import tern.kernel.journal.Entry;

/// The command `tern repairs`, which lists the repairs. A repair is an optional protocol change
/// that fixes a bug in the model of Ceph's Nautilus release.
@Command(
    name = "repairs",
    description = {
      "Lists the repairs to the model of Ceph Nautilus.",
      "A repair is a change to the protocol that fixes a bug. In other commands, "
          + "'--repair NAME' switches on one repair, and '--protocol sound' switches on all "
          + "repairs.",
      "Exit code: 0.",
    },
    footer = {"  tern repairs", "  tern check cancel --repair MatchCancel"})
public final class RepairsCommand extends ListCommand {
  @Override
  Stream<Entry> entries() {
    return Stream.of(Repair.values())
        .map(it -> new Entry(it.toString(), it.sentence(), Map.of("ceph", it.ceph())));
  }
}
