package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that `tern replay` and `tern validate` skip nothing in a trace without saying so.
final class ReplayClaimsTest {
  private final Path file;

  ReplayClaimsTest(@TempDir Path directory) {
    file = directory.resolve("trace.ndjson");
  }

  private void assertOutcome(int status, String text, String... words) {
    var all = Stream.concat(Stream.of(words), Stream.of(file.toString()));
    var outcome = MainTest.tern(all.toArray(String[]::new));
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue(outcome.out().contains(text), outcome.toString());
  }

  @Test
  void aLoggedActionWithoutEffectMustBeEnabled() throws IOException {
    Files.writeString(
        file,
        """
        {"tern": 1}
        {"action": "Init", "state": {"value": 0}}
        {"action": "Nonsense", "state": {"value": 0}}
        """);
    var ring = DiffClassesTest.Ring.class.getName();
    assertOutcome(1, "Nonsense is not enabled", "replay", "--model", ring, "--set", "first=0");
  }

  private void writeExport(String claim) throws IOException {
    var header = "{\"tern\": 1, \"model\": \"handover\", \"revision\": 2, " + claim + "}\n";
    Files.writeString(file, header + "{\"action\": \"ExportDir\"}");
  }

  @Test
  void aViolationThatIsNotCheckedGivesAWarning() throws IOException {
    writeExport("\"violates\": \"RestInv\"");
    var warning = "Warning: the header names a violation of RestInv";
    assertOutcome(0, warning, "replay", "--set", "MaxPins=1");
    assertOutcome(0, warning, "validate", "--set", "MaxPins=1", "--kernel-only");
  }

  @Test
  void aLoopThatIsNotCheckedGivesAWarning() throws IOException {
    writeExport("\"repeated\": 1");
    assertOutcome(0, "Warning: the log ends in a loop", "validate", "--kernel-only");
  }

  @Test
  void anActionInTheInitialStateIsNotDecided() throws IOException {
    Files.writeString(
        file,
        """
        {"tern": 1}
        {"action": "Pass", "state": {"value": 0}}
        {"action": "Pass", "state": {"value": 1}}
        """);
    var ring = DiffClassesTest.Ring.class.getName();
    assertOutcome(2, "Not decided: the first step", "replay", "--model", ring, "--set", "first=0");
    assertOutcome(0, "Pass", "explain", "--model", ring, "--set", "first=0");
  }
}
