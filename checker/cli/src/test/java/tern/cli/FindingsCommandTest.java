package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.kernel.Repair;
import tools.jackson.databind.json.JsonMapper;

final class FindingsCommandTest {
  @Test
  @Tag("exhaustive")
  void everyFindingIsDrawnAndTheStoredDiagramsAreCurrent() throws IOException {
    int stored = 0;
    for (var finding : Findings.of(Installation.spec()).all()) {
      var file = ReplayedFinding.text(Installation.spec().resolve("findings"), finding);
      var told = MainTest.tern("findings", finding.name(), "--verbose");
      assertEquals(0, told.status(), told.err());
      assertTrue(told.out().contains("Finding " + finding.name()), told.out());
      var brief = MainTest.tern("findings", finding.name()).out();
      assertTrue(brief.contains("\n  Repair " + finding.repair()), brief);
      if (Files.exists(file)) {
        assertEquals(Files.readString(file), told.out(), "stale: tern findings --write");
        stored++;
      }
    }
    assertTrue(stored >= 5, "the repository keeps five diagrams as examples");
  }

  @Test
  void aTraceThatIsNotTheShortestIsExplainedWithItsOwnRepair() {
    var out = MainTest.tern("explain", Installation.spec() + "/findings/late-cap.ndjson").out();
    assertTrue(out.contains("Repair MatchCapExport"), out);
  }

  @Test
  void everyStoredFileBelongsToAFinding() throws IOException {
    var names = Findings.of(Installation.spec()).all().stream().map(f -> f.name()).toList();
    try (var files = Files.list(Installation.spec().resolve("findings"))) {
      var gone =
          files
              .map(Path::getFileName)
              .map(Path::toString)
              .filter(file -> !names.contains(file.replaceAll("\\.(ndjson|txt)$", "")))
              .toList();
      assertEquals(List.of(), gone);
    }
  }

  @Test
  @Tag("exhaustive")
  void withoutItsRepairEachViolationComesBack() {
    var told = MainTest.tern("findings");
    assertEquals(0, told.status(), told.err());
    var findings = Findings.of(Installation.spec()).all();
    findings.forEach(it -> assertTrue(told.out().contains(it.name()), it.name()));
    var counts = "%d findings, %d repairs\n".formatted(findings.size(), Repair.values().length);
    assertTrue(told.out().endsWith(counts), told.out());
  }

  @Test
  void oneFindingIsPrintedAsJson() {
    var told = MainTest.tern("findings", "unknown-cancel", "--json");
    assertEquals(1, told.out().lines().count());
    assertTrue(told.out().startsWith("{\"name\":\"unknown-cancel\","), told.out());
    assertEquals(
        2, MainTest.tern("findings", "unknown-cancel", "--json", "--format", "itf").status());
  }

  @Test
  void aShortFindingFitsAScreen() {
    var lines = MainTest.tern("findings", "unknown-cancel").out().lines().toList();
    assertTrue(lines.size() <= 45, lines::toString);
    assertTrue(lines.stream().allMatch(it -> it.length() <= 100), lines::toString);
  }

  @Test
  void theEvidenceComesBeforeTheTrace() {
    var lines = MainTest.tern("findings", "unknown-cancel", "--verbose").out().lines().toList();
    assertEquals(
        "Evidence for unknown-cancel: reproduced on Nautilus, Pacific and Reef; fixed in Tentacle.",
        lines.getFirst());
    assertEquals(
        "  14.2.21: Migrator.cc: 2346: ceph_abort_msg(\"got export_cancel in weird state\")",
        lines.get(3));
  }

  @Test
  void theJsonHasTheEvidenceAndTheStatusToday() {
    var json =
        JsonMapper.shared().readTree(MainTest.tern("findings", "marked-sessions", "--json").out());
    assertEquals("reproduced", json.at("/evidence/reef/verdict").asString());
    assertEquals("there", json.get("today").asString());
    assertEquals("fixed", json.get("later").asString());
    assertTrue(json.get("noPlan").isNull());
  }

  @Test
  void aReportGoesToStandardOutputOrToAFile(@TempDir Path directory) throws IOException {
    var printed = MainTest.tern("findings", "unknown-cancel", "--report");
    assertTrue(printed.out().startsWith("# mds: a rank aborts ("), printed.out());
    var file = directory.resolve("report.md");
    assertEquals(
        new MainTest.Outcome(0, "", ""),
        MainTest.tern("findings", "unknown-cancel", "--report", "--output", file.toString()));
    assertEquals(printed.out(), Files.readString(file));
  }

  @Test
  void aBugThatIsNotModelledHasTextJsonAndAReport() {
    assertTrue(MainTest.tern("findings", "reversed-import").out().contains("not modelled"));
    assertTrue(
        MainTest.tern("findings", "reversed-import", "--json")
            .out()
            .contains("\"modelled\":false"));
    assertTrue(MainTest.tern("findings", "reversed-import", "--report").out().contains("## Cause"));
  }

  @Test
  void aReportNeedsANameAndHasOneFormat() {
    assertEquals(
        new MainTest.Outcome(
            2, "", "tern: --report needs the name of a finding; tern findings lists them\n"),
        MainTest.tern("findings", "--report"));
    assertEquals(
        new MainTest.Outcome(
            2, "", "tern: --report cannot be combined with --json; it accepts only --output\n"),
        MainTest.tern("findings", "unknown-cancel", "--report", "--json"));
  }

  @Test
  void aWithdrawnFindingStandsForItsSuccessorWithANotice() {
    var told = MainTest.tern("findings", "unheard-recovery");
    assertEquals(0, told.status(), told.err());
    assertEquals(MainTest.tern("findings", "starts-in-resolve").out(), told.out());
    assertTrue(told.err().startsWith("tern: unheard-recovery has been withdrawn. "), told.err());
  }

  @Test
  void anUnknownNameGetsASuggestion() {
    assertEquals(
        new MainTest.Outcome(2, "", "tern: no finding split-anser, did you mean split-answer?\n"),
        MainTest.tern("findings", "split-anser"));
  }
}
