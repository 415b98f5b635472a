package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class FuzzCorpusTest {
  private static final String FUZZ =
      "fuzz cancel --protocol sound --random-seed 1 --json --corpus TMP --events ";

  @TempDir private Path directory = Path.of("");

  private static Path only(Path parent) throws IOException {
    try (var files = Files.list(parent)) {
      return files.reduce((_, _) -> Path.of("several files")).orElseThrow();
    }
  }

  /// Fuzzes for one event, checks that the notes are also printed, and returns them.
  private List<String> notes() {
    var outcome = MainTest.tern(0, FUZZ + 1, directory);
    var json = JsonMapper.shared().readTree(outcome.out());
    var notes = json.required("corpusNotes").valueStream().map(JsonNode::asString).toList();
    notes.forEach(
        it -> assertEquals(1, outcome.err().lines().filter(it::equals).count(), outcome.err()));
    return notes;
  }

  @Test
  void entriesWithARenamedStepAreDroppedAndCounted() throws IOException {
    var first = JsonMapper.shared().readTree(MainTest.tern(0, FUZZ + 100, directory).out());
    var file = only(only(directory));
    Files.writeString(file, Files.readString(file).replaceAll("(?m)^(\\d+ \\S+ )", "$1Former"));
    int entries = first.required("corpus").intValue();
    assertEquals(
        List.of(
            "Dropped %d of %d corpus entries, because their steps no longer lead to the same states."
                .formatted(entries, entries)),
        notes());
  }

  @Test
  void aCorpusOfTheSameModelUnderAnotherNameIsMentioned() throws IOException {
    Files.createDirectory(directory.resolve("cancel-0123abcd"));
    Files.createDirectory(directory.resolve("cancel-late-0123abcd"));
    var notes = notes();
    assertEquals(1, notes.size(), notes.toString());
    assertTrue(
        notes.getFirst().startsWith("Not using cancel-0123abcd, saved with"), notes.toString());
  }
}
