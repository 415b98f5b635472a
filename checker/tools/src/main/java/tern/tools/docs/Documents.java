package tern.tools.docs;

import static tern.ceph.model.file.Manifest.Protocol.SEED;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.ceph.findings.Findings;
import tern.ceph.model.phases.Role;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tools.bench.ResultsText;
import tern.tools.coverage.Coverage;
import tools.jackson.core.JacksonException;

/// Lists the manual's files that have generated sections, and generates the text of those sections.
public final class Documents {
  private Documents() {}

  /// Returns every file that has generated parts, with the expected text of those parts.
  public static List<Document> of(Path home, Coverage coverage) {
    var spec = home.resolve("spec");
    var findings = Findings.of(spec);
    var edges = coverage.edges(SEED);
    var contents = new TreeMap<String, Map<String, String>>();
    contents.put("docs/protocol.md", Map.of("migration", MigrationDiagram.mermaid()));
    contents.put("docs/findings.md", Map.of("evidence", FindingsParts.evidence(findings)));
    contents.put("spec/findings.md", Map.of("findings", FindingsParts.table(findings)));
    contents.put("checker/tools/bench.md", Map.of("bench", bench(home)));
    contents.put(
        "spec/phases.md",
        Map.of(
            "export-diagram", StateDiagram.of(Role.EXPORTER, edges),
            "import-diagram", StateDiagram.of(Role.IMPORTER, edges),
            "recovery-diagram", StateDiagram.of(Role.RECOVERER, edges)));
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
