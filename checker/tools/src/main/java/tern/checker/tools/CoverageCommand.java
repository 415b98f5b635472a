package tern.checker.tools;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tern.checker.cli.KnownModels;
import tern.checker.cli.Main;
import tern.checker.cli.ModelOptions;
import tern.checker.cli.ToolCommand;
import tern.checker.coverage.CoverageReport;
import tern.checker.coverage.Matrix;
import tern.checker.coverage.Unreached;
import tern.checker.model.Installation;
import tern.checker.model.Manifest.Size;
import tern.checker.model.ModelFile;
import tern.checker.mutation.Noticed;
import tern.checker.mutation.Notices;
import tern.checker.mutation.StateReport;
import tern.checker.mutation.Structure;
import tern.checker.mutation.Unnoticed;
import tern.checker.rows.Reasons;
import tern.checker.rows.RowReport;
import tern.tla.UserError;

/// `tern coverage`.
@Command(
    name = "coverage",
    description = {
      "Shows which phases, transitions between them and messages in each phase the models cover.",
      "With --rows: recovery coverage, row by row of the protocol's tables.",
      "With --state: which properties notice a wrong value of each component of the state.",
      "Exit code: 0 all is covered or explained (or models were named), 1 it is not, 2 bad input.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern coverage                  what all models cover",
      "  tern coverage cancel-all       what one model covers",
      "  tern coverage --json           one JSON object a line",
      "  tern coverage --rows           what happens to each row, model by model",
      "  tern coverage --state          what the properties notice",
    })
public final class CoverageCommand implements ToolCommand {
  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description = "Models, by name or as .cfg files; without one, all that the spec can follow.")
  private List<String> names = List.of();

  @Option(names = "--json", description = "Print one JSON object for each edge and cell, or row.")
  private boolean json;

  @Option(names = "--rows", description = "Show rows of the protocol instead.")
  private boolean rows;

  @Option(names = "--state", description = "Show the components of the state instead.")
  private boolean state;

  @Option(
      names = "--write",
      description = "With --state: keep the result in spec/coverage/noticed.json, for the manual.")
  private boolean write;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    if (rows && state) {
      throw new UserError("--rows and --state exclude each other");
    }
    if (write && (!state || !names.isEmpty())) {
      throw new UserError("--write needs --state, and no model");
    }
    var directory = ModelOptions.directory();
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
    var coverage = Coverages.explore(models);
    var report = new CoverageReport(coverage, Matrix.of(coverage, unreached));
    return show(json ? report.json() : report.text(), report.problems());
  }

  private int showRows(List<ModelFile> models) {
    var reasons = Reasons.read(Installation.home().resolve("spec/coverage/rows.json"));
    var coverage = Coverages.explore(models);
    var report =
        names.isEmpty() ? RowReport.of(coverage, reasons) : RowReport.ofSome(coverage, reasons);
    return show(json ? report.json() : report.text(), report.problems());
  }

  private int showState(Path directory) {
    var spec = Installation.home().resolve("spec");
    var chosen = names.isEmpty() ? Notices.MODELS : names;
    var models = chosen.stream().map(name -> ModelFile.find(directory, name)).toList();
    var unnoticed = Unnoticed.read(spec.resolve("coverage/unnoticed.json"));
    var noticed = Notices.in(models).of(Structure.components(), Notices.ENOUGH);
    if (write) {
      noticed.values().removeIf(Set::isEmpty);
      Noticed.write(spec.resolve("coverage/noticed.json"), noticed);
    }
    var report = StateReport.of(noticed, unnoticed);
    return show(json ? report.json() : report.text(), report.problems());
  }

  private int show(String report, List<String> problems) {
    spec.commandLine().getOut().print(report);
    spec.commandLine().getOut().flush();
    if (!names.isEmpty() || problems.isEmpty()) {
      return Main.HOLDS;
    }
    problems.forEach(problem -> spec.commandLine().getErr().println("tern: " + problem));
    return Main.VIOLATED;
  }
}
