package tern.checker.tools;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tern.checker.binding.Installation;
import tern.checker.ceph.model.Manifest.Size;
import tern.checker.ceph.model.ModelFile;
import tern.checker.cli.command.ExitCodes;
import tern.checker.cli.command.KnownModels;
import tern.checker.cli.command.ToolCommand;
import tern.checker.cli.command.Topic;
import tern.checker.cli.command.Topic.Heading;
import tern.checker.engine.Text;
import tern.checker.tools.corruption.DetectedCorruptions;
import tern.checker.tools.corruption.Detector;
import tern.checker.tools.corruption.StateReport;
import tern.checker.tools.corruption.Structure;
import tern.checker.tools.corruption.UndetectedCorruptions;
import tern.checker.tools.coverage.Coverage;
import tern.checker.tools.coverage.CoverageReport;
import tern.checker.tools.coverage.Matrix;
import tern.checker.tools.coverage.RuleReport;
import tern.checker.tools.coverage.Unreached;
import tern.checker.tools.rules.Reasons;
import tern.tla.UserError;
import tern.tla.support.StatusLine;

/// The command `tern coverage`, which reports which parts of the protocol the models cover.
@Command(
    name = "coverage",
    description = {
      "Reports which parts of the protocol the models cover.",
      "By default, lists each phase transition and each pair of phase and incoming message, with the smallest model that reaches it or the reason why none does.",
      "Exit code: 0 success; 1 a gap in coverage is not explained in spec/coverage, an "
          + "explanation there is outdated, or the repaired protocol covers less than the "
          + "unrepaired one; 2 bad input. If you name a MODEL, gaps are only listed, and never "
          + "cause exit code 1.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern coverage                  coverage of all but the large models",
      "  tern coverage cancel-all       coverage of one model",
      "  tern coverage --json           one JSON object per line",
      "  tern coverage --rows           the smallest model that covers each row",
      "  tern coverage --state          the properties that detect wrong values",
    })
public final class CoverageCommand implements ToolCommand {
  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "A model name or .cfg file (default: all but the large models; with --state, a fixed set of small models).")
  private List<String> names = List.of();

  @Topic(Heading.OUTPUT)
  @Option(names = "--json", description = "Print the report as JSON, one object per line.")
  private boolean json;

  @Option(
      names = "--rows",
      description =
          "Report on rows instead. A row is one rule of the protocol about cancelling, failure, recovery, queueing or stopping.")
  private boolean rows;

  @Option(
      names = "--state",
      description =
          "Report instead which properties and assertions detect a wrong value in each component of the state.")
  private boolean state;

  @Option(
      names = "--write",
      description =
          "With --state: save the result in spec/coverage/noticed.json, from which tern readme generates a table.")
  private boolean write;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    if (rows && state) {
      throw new UserError("--rows and --state cannot be combined; give only one of them");
    }
    if (write && (!state || !names.isEmpty())) {
      throw new UserError(
          "--write requires --state and accepts no MODEL: run tern coverage --state --write");
    }
    var directory = Installation.models();
    if (state) {
      return showState(directory);
    }
    var models =
        names.isEmpty()
            ? ModelFile.upTo(directory, Size.ALL)
            : names.stream().map(name -> ModelFile.find(directory, name)).toList();
    return rows ? showRows(models) : showCells(models);
  }

  private int showCells(List<ModelFile> models) {
    var unreached = Unreached.read(Installation.home().resolve("spec/coverage/unreached.json"));
    var coverage = explore(models);
    var report = new CoverageReport(coverage, Matrix.of(coverage, unreached));
    return show(json ? report.json() : report.text(), report.problems());
  }

  private int showRows(List<ModelFile> models) {
    var reasons = Reasons.read(Installation.home().resolve("spec/coverage/rows.json"));
    var coverage = explore(models);
    var report =
        names.isEmpty() ? RuleReport.of(coverage, reasons) : RuleReport.ofSome(coverage, reasons);
    return show(json ? report.json() : report.text(), report.problems());
  }

  private int showState(Path directory) {
    var spec = Installation.home().resolve("spec");
    var chosen = names.isEmpty() ? Detector.MODELS : names;
    var models = chosen.stream().map(name -> ModelFile.find(directory, name)).toList();
    var unnoticed = UndetectedCorruptions.read(spec.resolve("coverage/unnoticed.json"));
    var noticed = Detector.in(models).of(Structure.components(), Detector.ENOUGH);
    if (write) {
      noticed.values().removeIf(Set::isEmpty);
      DetectedCorruptions.write(spec.resolve("coverage/noticed.json"), noticed);
    }
    var report = StateReport.of(noticed, unnoticed);
    return show(json ? report.json() : report.text(), report.problems());
  }

  private int show(String report, List<String> problems) {
    spec.commandLine().getOut().print(report);
    spec.commandLine().getOut().flush();
    if (!names.isEmpty() || problems.isEmpty()) {
      return ExitCodes.HOLDS;
    }
    problems.forEach(problem -> spec.commandLine().getErr().println("tern: " + problem));
    return ExitCodes.VIOLATED;
  }

  /// Explores these models under both the unrepaired and the repaired protocol, and returns their
  /// coverage. Shows a progress line meanwhile.
  static Coverage explore(List<ModelFile> models) {
    int threads = Runtime.getRuntime().availableProcessors();
    try (var progress = new StatusLine()) {
      return Coverage.of(
          models,
          threads,
          (protocol, model) ->
              (states, waiting, _, depth) ->
                  progress.show(() ->
                      Text.format(
                          "%s %s: %,d states, %,d queued, depth %d",
                          model, protocol, states, waiting, depth)));
    }
  }
}
