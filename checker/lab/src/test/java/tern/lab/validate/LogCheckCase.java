package tern.lab.validate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/// The base of the tests that check recorded logs in a temporary directory.
abstract class LogCheckCase {
  @TempDir Path directory = Path.of("");

  final void assertSays(LogCheck.Verdict verdict, String text, RecordedLogs logs) {
    var check = logs.check(directory);
    var report = String.join("\n", check.text());
    assertEquals(verdict, check.verdict(), report);
    assertTrue(report.contains(text), report);
  }
}
