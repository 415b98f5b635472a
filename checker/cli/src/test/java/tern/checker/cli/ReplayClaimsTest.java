package tern.checker.cli;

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
}
