package tern.checker.docs;

import static java.util.Map.entry;
import static tern.checker.model.Manifest.Protocol.SEED;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tern.checker.coverage.Coverage;
import tern.checker.coverage.Matrix;
import tern.checker.coverage.Unreached;
import tern.checker.findings.Findings;
import tern.checker.findings.Witness;
import tern.checker.model.Manifest;
import tern.checker.model.Manifest.Size;
import tern.checker.model.ModelFile;
import tern.checker.model.Seconds;
import tern.checker.phases.Role;
import tern.checker.rows.Reasons;
import tern.checker.rows.RowReport;
import tern.words.situation.Situation;

/// Assigns each generated part of the manual to its file.
public final class Documents {
  private Documents() {}

  /// Returns every file that has generated parts, with the expected text of those parts.
  public static List<Document> of(Path home, Coverage coverage) {
    var spec = home.resolve("spec");
    var models = spec.resolve("models");
    var manifest = Manifest.read(models.resolve("manifest.json"));
    var seconds = Seconds.read(models.resolve("seconds.json"), manifest);
    var findings = Findings.of(spec);
    var edges = coverage.edges(SEED);
    var matrix = Matrix.of(coverage, Unreached.read(spec.resolve("coverage/unreached.json")));
    var rows = RowReport.of(coverage, Reasons.read(spec.resolve("coverage/rows.json")));
    var contents =
        Map.ofEntries(
            entry("docs/cli.md", Map.of("situations", "```text\n" + Situation.GRAMMAR + "```\n")),
            entry("docs/counterexamples.md", Map.of("waiting", WaitingPart.of(spec))),
            entry(
                "docs/each-finding.md",
                Map.of("findings", FindingsParts.sections(Witness.all(spec, findings)))),
            entry(
                "docs/findings.md",
                Map.of(
                    "scale", FindingsParts.scale(findings),
                    "findings", FindingsParts.table(findings),
                    "compared", FindingsParts.compared(findings),
                    "components", FindingsParts.components(findings),
                    "repairs", Lists.repairs(findings.needs()))),
            entry(
                "docs/kill-points.md",
                Map.of(
                    "killpoints", KillPointTables.matrix(spec),
                    "kill-places", KillPointTables.places())),
            entry(
                "docs/liveness.md",
                Map.of("liveness", LivenessTable.of(ModelFile.upTo(models, Size.DEFAULT)))),
            entry("docs/models.md", Map.of("models", Lists.models(manifest, seconds))),
            entry("docs/performance.md", Map.of("bench", BenchPart.of(home))),
            entry(
                "docs/properties.md",
                Map.of("properties", PropertyTable.mustHold(), "goals", PropertyTable.goals())),
            entry(
                "docs/reports.md",
                Map.of(
                    "matrix", MatrixTables.of(matrix),
                    "rows", RowsTable.of(rows),
                    "state", StateTable.of(spec))),
            entry(
                "docs/state-machines.md",
                Map.of(
                    "export-diagram", StateDiagram.of(Role.EXPORTER, edges),
                    "import-diagram", StateDiagram.of(Role.IMPORTER, edges),
                    "recovery-diagram", StateDiagram.of(Role.RECOVERER, edges),
                    "phases", PhaseTable.of(home, edges))),
            entry("spec/coverage/COVERAGE.md", Map.of("functions", MigratorTable.of(home))));
    return contents.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> new Document(home, Path.of(entry.getKey()), entry.getValue()))
        .toList();
  }
}
