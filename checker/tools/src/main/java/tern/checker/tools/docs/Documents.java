package tern.checker.tools.docs;

import static java.util.Map.entry;
import static tern.checker.ceph.model.Manifest.Protocol.SEED;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.checker.ceph.findings.Findings;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Size;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.model.RecordedTimes;
import tern.checker.ceph.phases.Role;
import tern.checker.ceph.situation.Situation;
import tern.checker.tools.bench.ResultsText;
import tern.checker.tools.coverage.Coverage;
import tern.tla.UserError;
import tern.tla.support.TextFiles;
import tools.jackson.core.JacksonException;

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
    var contents = new TreeMap<String, Map<String, String>>();
    contents.put(
        "docs/cli.md",
        Map.of(
            "situations",
            "```text\n" + Situation.GRAMMAR + "```\n",
            "corrections",
            ModelTables.corrections()));
    contents.put(
        "docs/findings.md",
        Map.of(
            "evidence", FindingsParts.evidence(findings),
            "findings", FindingsParts.table(findings)));
    contents.put("docs/performance.md", Map.of("bench", bench(home)));
    contents.put(
        "docs/reference/actions.md",
        Map.of(
            "export-diagram", StateDiagram.of(Role.EXPORTER, edges),
            "import-diagram", StateDiagram.of(Role.IMPORTER, edges),
            "recovery-diagram", StateDiagram.of(Role.RECOVERER, edges),
            "phases", PhaseTable.of(home, edges)));
    contents.put(
        "docs/reference/kill-points.md",
        Map.of(
            "killpoints", KillPointTables.matrix(spec),
            "kill-places", KillPointTables.places()));
    contents.put(
        "docs/reference/liveness.md",
        Map.of("liveness", LivenessTable.of(ModelFile.upTo(models, Size.DEFAULT))));
    contents.put(
        "docs/reference/models.md", Map.of("models", ModelTables.models(manifest, seconds)));
    contents.put(
        "docs/reference/properties.md",
        Map.of("properties", PropertyTable.mustHold(), "goals", PropertyTable.goals()));
    contents.put("spec/coverage/COVERAGE.md", Map.of("functions", MigratorTable.of(home)));
    return contents.entrySet().stream()
        .map(entry -> new Document(home, Path.of(entry.getKey()), entry.getValue()))
        .toList();
  }

  /// Returns the results stored in `checker/tools/bench.json`, formatted as `tern bench` prints
  /// them, or an empty string if that file is missing.
  private static String bench(Path home) {
    var file = home.resolve("checker/tools/bench.json");
    if (!Files.isRegularFile(file)) {
      return "";
    }
    try {
      var results = ResultsText.read(TextFiles.read(file));
      return "```text\n" + String.join("\n", ResultsText.lines(results)) + "\n```\n";
    } catch (JacksonException e) {
      throw new UserError(
          file + " is not the JSON that tern bench writes: " + e.getOriginalMessage(), e);
    }
  }
}
