package tern.checker.cli;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tern.checker.cli.ListOptions.Entry;
import tern.kernel.Assertion;

/// `tern assertions`.
@Command(
    name = "assertions",
    description = {
      "Lists the assertions of Ceph on which a rank can abort, and when it does.",
      "Exit code: 0.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern assertions",
      "  tern find cancel \"any aborted on HandleExportCancelUnknown\"",
    })
final class AssertionsCommand implements Callable<Integer> {
  @Mixin private ListOptions list = new ListOptions();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    list.print(
        Arrays.stream(Assertion.values())
            .map(it -> new Entry(it.toString(), it.sentence(), Map.of("ceph", it.ceph())))
            .toList(),
        spec.commandLine().getOut());
    return Main.HOLDS;
  }
}
