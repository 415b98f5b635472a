package tern.cli.ceph;

import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tern.kernel.Assertion;
import tern.kernel.journal.Entry;

/// The command `tern assertions`, which lists the Ceph assertions that can fail in the model.
@Command(
    name = "assertions",
    description = {
      "Lists the Ceph assertions on which a rank can abort in the model.",
      "Exit code: 0.",
    },
    footer = {
      "  tern assertions",
      "  tern find cancel \"any aborted on HandleExportCancelUnknown\"",
    })
public final class AssertionsCommand extends ListCommand {
  @Override
  Stream<Entry> entries() {
    return Stream.of(Assertion.values())
        .map(it -> new Entry(it.toString(), it.sentence(), Map.of("ceph", it.ceph())));
  }
}
