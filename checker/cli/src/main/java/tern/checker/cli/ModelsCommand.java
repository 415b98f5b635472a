package tern.checker.cli;

import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tern.checker.ceph.model.Manifest;
import tern.kernel.journal.Entry;

/// The command `tern models`, which lists the built-in models.
@Command(
    name = "models",
    description = {
      "Lists the models and their purposes.",
      "Commands that take a Java class also take these examples of other protocols: "
          + "abd-register, paxos, paxos-retry, raft-election, raft-log, two-phase-commit.",
      "Exit code: 0.",
    },
    footer = {"  tern models", "  tern models | grep stop"})
final class ModelsCommand extends ListCommand {
  @Override
  Stream<Entry> entries() {
    return Manifest.installed().models().stream()
        .map(it ->
            new Entry(
                it.name(), it.purpose(), Map.of("theme", it.theme(), "set", it.size().toString())));
  }
}
