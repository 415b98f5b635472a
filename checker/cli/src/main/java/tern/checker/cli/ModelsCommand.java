package tern.checker.cli;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tern.checker.binding.userclass.Examples;
import tern.checker.ceph.model.Manifest;
import tern.kernel.journal.Entry;

/// The command `tern models`, which lists the examples and the models of Ceph.
@Command(
    name = "models",
    description = {
      "Lists the examples and the models of Ceph.",
      "Shows each example with the constants that --set can change. The JSON list has only the models of Ceph.",
      "Exit code: 0.",
    },
    footer = {"  tern models", "  tern models | grep stop"})
final class ModelsCommand extends ListCommand {
  @Override
  boolean run() {
    if (!json) {
      print("Examples");
      list(Examples.NAMES.stream().map(it -> entry(it, Examples.describe(it))));
      print(List.of("", "Your own protocol"));
      list(
          Stream.of(
              entry("FILE.java", "A protocol in Java; see docs/your-protocol.md."),
              entry("CLASS", "A compiled protocol on --class-path."),
              entry("FILE.tla", "A TLA+ spec; see docs/your-spec.md."),
              entry("FILE.cfg", "Your own model of Ceph; see docs/verify.md.")));
      print(List.of("", "Models of Ceph"));
    }
    return super.run();
  }

  private static Entry entry(String name, String sentence) {
    return new Entry(name, sentence, Map.of());
  }

  @Override
  Stream<Entry> entries() {
    return Manifest.installed().models().stream()
        .map(it ->
            new Entry(
                it.name(), it.purpose(), Map.of("theme", it.theme(), "set", it.size().toString())));
  }
}
