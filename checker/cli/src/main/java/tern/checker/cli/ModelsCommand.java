package tern.checker.cli;

import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tern.checker.cli.ListOptions.Entry;
import tern.checker.model.Manifest;

/// `tern models`.
@Command(
    name = "models",
    description = {"Lists the models, and what each is for.", "Exit code: 0."},
    footerHeading = "%nExamples:%n",
    footer = {"  tern models", "  tern models | grep stop"})
final class ModelsCommand implements Callable<Integer> {
  @Mixin private ListOptions list = new ListOptions();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    var manifest = Manifest.read(ModelOptions.directory().resolve("manifest.json"));
    list.print(
        manifest.models().stream().map(ModelsCommand::entry).toList(), spec.commandLine().getOut());
    return Main.HOLDS;
  }

  private static Entry entry(Manifest.Entry model) {
    return new Entry(
        model.name(),
        model.purpose(),
        Map.of("theme", model.theme(), "set", model.size().toString()));
  }
}
