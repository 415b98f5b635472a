package tern.tools.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.ceph.model.file.Manifest.Protocol.SEED;
import static tern.ceph.model.file.Manifest.Protocol.SOUND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.ceph.model.phases.CoverageCell;
import tern.ceph.model.phases.MessageKind;
import tern.ceph.model.phases.Role;
import tern.support.UserError;
import tern.tools.coverage.Matrix.Entry;

final class MatrixTest {
  private static final CoverageCell DATA =
      new CoverageCell(Role.IMPORTER.machine(), "PREPPED", MessageKind.DIR.toString());
  private static final CoverageCell EARLY_DATA =
      new CoverageCell(Role.IMPORTER.machine(), "PREPPING", MessageKind.DIR.toString());

  @TempDir private Path directory;

  private Unreached read(String phases, String messages, String kind) throws IOException {
    var text =
        """
        {"cells": [{"role": "importer", "phases": ["%s"], "messages": ["%s"], "%s": "Because."}]}
        """
            .formatted(phases, messages, kind);
    return Unreached.read(Files.writeString(directory.resolve("unreached.json"), text));
  }

  private static Coverage reaching(CoverageCell cell) {
    var models = Map.of("big", reached(9, cell), "small", reached(3, cell));
    return new Coverage(Map.of(SEED, models, SOUND, Map.of()));
  }

  private static Reached reached(int states, CoverageCell cell) {
    return new Reached(states, new TreeSet<>(List.of(cell)), new TreeSet<>());
  }

  private static boolean names(Matrix matrix, CoverageCell cell) {
    return matrix.problems().stream().anyMatch(problem -> problem.startsWith(cell + " is "));
  }

  @Test
  void theSmallestModelIsNamed() throws IOException {
    var matrix = Matrix.of(reaching(DATA), read("PREPPING", "ExportDir", "cannot"));
    var entry = (Entry.Reached) Objects.requireNonNull(matrix.cells().get(DATA));
    assertEquals("small", entry.model());
    assertTrue(entry.sound().isEmpty());
  }

  @Test
  void anEmptyCellIsAProblem() throws IOException {
    var matrix = Matrix.of(reaching(DATA), read("PREPPING", "ExportDir", "cannot"));
    assertEquals(new Entry.Explained(1), matrix.cells().get(EARLY_DATA));
    assertTrue(!names(matrix, DATA) && !names(matrix, EARLY_DATA));
    assertTrue(
        names(matrix, new CoverageCell(Role.IMPORTER.machine(), "ACKING", DATA.messageKind())));
  }

  @Test
  void aReasonForAReachedCellIsAProblem() throws IOException {
    var matrix = Matrix.of(reaching(DATA), read("PREPPING..PREPPED", "ExportDir", "beyond"));
    assertTrue(names(matrix, DATA));
    assertEquals(new Entry.Explained(1), matrix.cells().get(EARLY_DATA));
  }

  @Test
  void aCellOfALargeModelIsReportedAsSuch() throws IOException {
    var matrix = Matrix.of(reaching(DATA), read("PREPPING", "ExportDir", "large"));
    assertEquals(new Entry.Explained(1), matrix.cells().get(EARLY_DATA));
    var report = new CoverageReport(reaching(DATA), matrix);
    assertTrue(report.text().contains("[1] in a large model: Because."), report.text());
    assertTrue(report.json().contains("\"large\":\"Because.\""), report.json());
  }

  @Test
  void aForbiddenCellMustBeReachedUnderSeed() throws IOException {
    var matrix = Matrix.of(reaching(DATA), read("PREPPING..PREPPED", "ExportDir", "forbidden"));
    assertTrue(!names(matrix, DATA) && matrix.forbids(DATA));
    assertTrue(names(matrix, EARLY_DATA));
  }

  @Test
  void aForbiddenCellReachedUnderSoundIsAProblem() throws IOException {
    var models = Map.of("small", reached(3, DATA));
    var both = new Coverage(Map.of(SEED, models, SOUND, models));
    assertTrue(names(Matrix.of(both, read("PREPPED", "ExportDir", "forbidden")), DATA));
  }

  @ParameterizedTest
  @CsvSource({
    "PREPARED, ExportDir, cannot, phases[0]: no such phase",
    "ACKING..PREPPED, ExportDir, cannot, phases[0]: no such phase",
    "PREPPED, ExportFile, cannot, messages[0]: no such message",
    "PREPPED, FlushMsg, cannot, messages[0]: no such message",
    "PREPPED, ExportDir, perhaps, unknown field"
  })
  void unknownNamesAreErrors(String phases, String messages, String kind, String error) {
    var thrown = assertThrows(UserError.class, () -> read(phases, messages, kind));
    assertTrue(String.valueOf(thrown.getMessage()).contains(error), thrown.getMessage());
  }
}
