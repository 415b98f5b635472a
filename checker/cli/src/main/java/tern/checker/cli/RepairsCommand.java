package tern.checker.cli;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tern.checker.cli.ListOptions.Entry;
import tern.kernel.Repair;

/// `tern repairs`.
@Command(
    name = "repairs",
    description = {
      "Lists the repairs, and what each changes in Nautilus. --protocol sound has all of them.",
      "Exit code: 0.",
    },
    footerHeading = "%nExamples:%n",
    footer = {"  tern repairs", "  tern check cancel --repair MatchCancel"})
final class RepairsCommand implements Callable<Integer> {
  @Mixin private ListOptions list = new ListOptions();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    list.print(
        Arrays.stream(Repair.values())
            .map(it -> new Entry(it.toString(), it.sentence(), Map.of("ceph", it.ceph())))
            .toList(),
        spec.commandLine().getOut());
    return Main.HOLDS;
  }
}
