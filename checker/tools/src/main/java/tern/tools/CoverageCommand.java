package tern.tools;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tern.binding.Installation;
import tern.ceph.model.file.Manifest.Size;
import tern.ceph.model.file.ModelFile;
import tern.cli.command.ExitCodes;
import tern.cli.command.KnownModels;
import tern.cli.command.ToolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Text;
import tern.support.StatusLine;
import tern.tools.coverage.Coverage;
import tern.tools.coverage.CoverageReport;
import tern.tools.coverage.Matrix;
import tern.tools.coverage.Unreached;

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
    })
public final class CoverageCommand implements ToolCommand {
  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description = "A model name or .cfg file (default: all but the large models).")
  private List<String> names = List.of();

  @Topic(Heading.OUTPUT)
  @Option(names = "--json", description = "Print the report as JSON, one object per line.")
  private boolean json;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    var directory = Installation.models();
    var models =
        names.isEmpty()
            ? ModelFile.upTo(directory, Size.ALL)
            : names.stream().map(name -> ModelFile.find(directory, name)).toList();
    var unreached = Unreached.read(Installation.home().resolve("spec/coverage/unreached.json"));
    var coverage = explore(models);
    var report = new CoverageReport(coverage, Matrix.of(coverage, unreached));
    spec.commandLine().getOut().print(json ? report.json() : report.text());
    spec.commandLine().getOut().flush();
    var problems = report.problems();
    if (!names.isEmpty() || problems.isEmpty()) {
      return ExitCodes.PASSED;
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
