package tern.checker.cli;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.check.Case;
import tern.checker.check.Conforming;
import tern.checker.check.Violation;
import tern.checker.conform.Outcome;
import tern.checker.model.Manifest.Protocol;
import tern.checker.page.PageHint;
import tern.tla.Progress;
import tern.tla.UserError;
import tern.tla.trace.TraceHead;

/// `tern conform`: the equality of spec and kernel alone.
@Command(
    name = "conform",
    description = {
      "Compares all steps and property values of spec and kernel, in every state of a model.",
      "Also checks the properties that a .cfg file names and only the spec defines.",
      "Exit code: 0 they are equal, 1 they differ or such a property is violated, 2 bad input or too little time.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern conform attempts",
      "  tern conform handover --protocol sound --set MaxPins=2",
    })
final class ConformCommand extends Subcommand {
  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description = "A model, by name or as a .cfg file, or a class with your own protocol.")
  private String name = "";

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private TimeOption time = new TimeOption();
  @Mixin private TlcOption tlc = new TlcOption();

  @Override
  boolean run() {
    var chosen = models.chooseForSpec(name, TraceHead.UNKNOWN);
    var conforming = compare(chosen);
    if (json) {
      out().println(conforming.json());
    } else {
      conforming.lines().forEach(out()::println);
      PageHint.print(Violation.pageCommand(chosen.head().words(), conforming.violations()), out());
    }
    return switch (conforming.outcome()) {
      case Outcome.Equal _ when !conforming.complete() -> throw tooLittleTime();
      case Outcome.Equal _ -> conforming.violations().isEmpty();
      case Outcome.Different _ -> false;
      case Outcome.Alone _ -> throw new IllegalStateException("not compared");
      case Outcome.Unfinished _ -> throw tooLittleTime();
    };
  }

  private static UserError tooLittleTime() {
    return new UserError("it ran out of time: give more with --time");
  }

  private Conforming compare(CephBinding chosen) {
    var work =
        new Case(
            chosen.file().name(),
            chosen.protocol(),
            chosen.head().words(),
            Protocol.SOUND.toString().equals(chosen.head().protocol()),
            ModelOptions.spec(),
            chosen.config(),
            chosen.model(),
            List.of(),
            false,
            chosen.file().properties(),
            null);
    try (var progress = new Progress()) {
      return Conforming.run(work, tlc.jar(), CORES, time.deadline(), progress);
    }
  }
}
