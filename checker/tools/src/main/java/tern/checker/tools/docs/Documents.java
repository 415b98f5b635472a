package tern.checker.tools.docs;

import static java.util.Map.entry;
import static tern.checker.ceph.model.Manifest.Protocol.SEED;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tern.checker.ceph.findings.Findings;
import tern.checker.ceph.findings.ReplayedFinding;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Size;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.model.RecordedTimes;
import tern.checker.ceph.phases.Role;
import tern.checker.ceph.situation.Situation;
import tern.checker.tools.coverage.Coverage;

/// Lists the manual's files that have generated sections, and generates the text of those sections.
public final class Documents {
  private Documents() {}

  /// Returns every file that has generated parts, with the expected text of those parts.
  public static List<Document> of(Path home, Coverage coverage) {
    var spec = home.resolve("spec");
    var models = spec.resolve("models");
    var manifest = Manifest.read(models.resolve("manifest.json"));
    var seconds = RecordedTimes.read(models.resolve("seconds.json"), manifest);
    var findings = Findings.of(spec);
    var edges = coverage.edges(SEED);
    var contents =
        Map.ofEntries(
            entry(
                "docs/cli.md",
                Map.of(
                    "situations",
                    "```text\n" + Situation.GRAMMAR + "```\n",
                    "corrections",
                    ModelTables.corrections())),
            entry(
                "docs/findings.md",
                Map.of(
                    "evidence", FindingsParts.evidence(findings),
                    "scale", FindingsParts.scale(findings),
                    "findings", FindingsParts.table(findings),
                    "compared", FindingsParts.compared(findings))),
            entry("docs/performance.md", Map.of("bench", BenchPart.of(home))),
            entry(
                "docs/reference/actions.md",
                Map.of(
                    "export-diagram", StateDiagram.of(Role.EXPORTER, edges),
                    "import-diagram", StateDiagram.of(Role.IMPORTER, edges),
                    "recovery-diagram", StateDiagram.of(Role.RECOVERER, edges),
                    "phases", PhaseTable.of(home, edges))),
            entry(
                "docs/reference/findings.md",
                Map.of(
                    "components", FindingsParts.components(findings),
                    "findings", FindingsParts.sections(ReplayedFinding.all(spec, findings)),
                    "withdrawn", FindingsParts.withdrawn(findings))),
            entry(
                "docs/reference/kill-points.md",
                Map.of(
                    "killpoints", KillPointTables.matrix(spec),
                    "kill-places", KillPointTables.places())),
            entry(
                "docs/reference/liveness.md",
                Map.of("liveness", LivenessTable.of(ModelFile.upTo(models, Size.DEFAULT)))),
            entry(
                "docs/reference/models.md",
                Map.of("models", ModelTables.models(manifest, seconds))),
            entry(
                "docs/reference/properties.md",
                Map.of("properties", PropertyTable.mustHold(), "goals", PropertyTable.goals())),
            entry(
                "docs/reference/repairs.md",
                Map.of("repairs", ModelTables.repairs(findings.needs()))),
            entry("spec/coverage/COVERAGE.md", Map.of("functions", MigratorTable.of(home))));
    return contents.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> new Document(home, Path.of(entry.getKey()), entry.getValue()))
        .toList();
  }
}
