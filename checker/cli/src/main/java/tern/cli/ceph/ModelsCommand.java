package tern.cli.ceph;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tern.binding.Detail;
import tern.binding.load.Examples;
import tern.ceph.model.file.Manifest;
import tern.cli.command.KnownModels;
import tern.engine.report.Paper;
import tern.harness.Verdict;

/// The command `tern models`, which lists the examples and the models of Ceph.
@Command(
    name = "models",
    description = {
      "Lists the examples and the models of Ceph.",
      "With --verbose, describes every model of Ceph, and shows the constants of each example, which --set can change. The JSON list has only the models of Ceph.",
      "Exit code: 0.",
    },
    footer = {"  tern models", "  tern models --verbose | grep stop"})
public final class ModelsCommand extends ListCommand {
  @Override
  protected Verdict run() {
    if (json) {
      return super.run();
    }
    boolean full = detail() == Detail.FULL;
    print("Examples");
    list(
        Examples.NAMES.stream()
            .map(it -> entry(it, full ? Examples.describe(it) : Examples.title(it) + ".")));
    print(List.of("", "Your own protocol"));
    list(
        Stream.of(
            entry("FILE.java", "A protocol in Java; see docs/your-protocol.md."),
            entry("CLASS", "A compiled protocol on --class-path."),
            entry("FILE.tla", "A TLA+ spec; see docs/your-spec.md."),
            entry("FILE.cfg", "Your own model of Ceph; see docs/verify.md.")));
    if (full) {
      print(List.of("", "Models of Ceph"));
      list(entries());
    } else {
      print(List.of("", "Small models of Ceph"));
      print(Paper.wrap(String.join(", ", KnownModels.small()), Paper.LEAST, 0));
      print(
          "--verbose describes all %s models of Ceph, and the examples' constants."
              .formatted(entries().count()));
    }
    return Verdict.PASSED;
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
