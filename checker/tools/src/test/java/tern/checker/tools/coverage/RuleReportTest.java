package tern.checker.tools.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.checker.ceph.model.Manifest.Protocol.SEED;
import static tern.checker.ceph.model.Manifest.Protocol.SOUND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.tools.rules.Reasons;
import tern.tla.UserError;

final class RuleReportTest {
  private static final String ROW = "loss.import.acking";

  @TempDir private Path directory;

  private Reasons read(String rule, String kind) throws IOException {
    var text =
        """
        {"reasons": [{"rows": ["cancel.kick"], "leftOut": "No queue."},
                     {"rows": ["%s"], "%s": "Because."}]}
        """
            .formatted(rule, kind);
    return Reasons.read(Files.writeString(directory.resolve("rows.json"), text));
  }

  private static Coverage taking(SortedMap<String, Integer> rows) {
    var models = Map.of("big", reached(9, rows), "small", reached(3, rows));
    return new Coverage(Map.of(SEED, models, SOUND, Map.of()));
  }

  private static Reached reached(int states, SortedMap<String, Integer> rows) {
    return new Reached(states, new TreeSet<>(), new TreeSet<>(), rows);
  }

  private static RuleReport.RuleResult result(RuleReport report, String id) {
    return report.results().stream()
        .filter(it -> it.rule().id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theSmallestModelIsNamedWithItsSteps() throws IOException {
    var report =
        RuleReport.of(taking(new TreeMap<>(Map.of(ROW, 7))), read("reverse.caps", "cannot"));
    var model = result(report, ROW).coveredBy().orElseThrow();
    assertEquals(new RuleReport.CoveringModel(SEED, "small", 7), model);
    assertTrue(result(report, ROW).problem().isEmpty());
  }

  @Test
  void anUncoveredRowWithoutAReasonIsAProblem() throws IOException {
    var report = RuleReport.of(taking(new TreeMap<>()), read("reverse.caps", "cannot"));
    assertTrue(
        report
            .problems()
            .contains("row " + ROW + " is covered by no model, and has no reason in rows.json"));
    assertTrue(result(report, "cancel.kick").problem().isEmpty());
  }

  @Test
  void aReportOnSomeModelsHasNoProblems() throws IOException {
    var report = RuleReport.ofSome(taking(new TreeMap<>()), read("reverse.caps", "cannot"));
    assertEquals(List.of(), report.problems());
    assertTrue(report.text().contains("not covered by the given models"));
    assertTrue(
        report.text().contains("0 covered by the given models, 2 listed as covered by no model"));
  }

  @Test
  void aCoveredRowWithAReasonIsAProblem() throws IOException {
    var report = RuleReport.of(taking(new TreeMap<>(Map.of(ROW, 1))), read(ROW, "beyond"));
    assertEquals(
        "row " + ROW + " is listed in rows.json, but is covered by model small, 1 step",
        result(report, ROW).problem().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "loss.import.nowhere, cannot, reasons[1].rows[0]: no such row",
    "cancel.kick, cannot, reasons[1].rows[0]: already has a reason",
    "loss.import.acking, perhaps, reasons[1].perhaps: unknown field"
  })
  void anErrorInTheFileIsReportedWithItsLocation(String rule, String kind, String error) {
    var thrown = assertThrows(UserError.class, () -> read(rule, kind));
    assertTrue(String.valueOf(thrown.getMessage()).contains(error), thrown.getMessage());
  }
}
