package tern.checker.cli;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tern.checker.cli.ListOptions.Entry;
import tern.checker.liveness.Migrations;
import tern.checker.model.PropertySentence;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// `tern properties`.
@Command(
    name = "properties",
    description = {
      "Lists the properties, and what they mean.",
      "...Inv is an invariant, ...Prop a property of steps or behaviours, Reach... a goal that some model reaches.",
      "Exit code: 0.",
    },
    footerHeading = "%nExample:%n",
    footer = "  tern properties")
final class PropertiesCommand implements Callable<Integer> {
  @Mixin private ListOptions list = new ListOptions();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    var entries =
        Stream.of(
                Invariants.mustHold().toJavaStream().map(PropertiesCommand::entry),
                Arrays.stream(Migrations.Property.values())
                    .map(it -> entry(it.toString(), it.sentence(), "temporal")),
                Invariants.mustBeFound().toJavaStream().map(PropertiesCommand::entry))
            .flatMap(each -> each)
            .toList();
    list.print(entries, spec.commandLine().getOut());
    return Main.HOLDS;
  }

  private static Entry entry(Property property) {
    return entry(
        property.name(),
        PropertySentence.of(property),
        switch (property.kind()) {
          case INV -> "invariant";
          case PROP -> "step";
          case REACH -> "reach";
        });
  }

  private static Entry entry(String name, String sentence, String kind) {
    return new Entry(name, sentence, Map.of("kind", kind));
  }
}
