package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Compares printed reports with recorded files. With `-Drewrite=true`, it records them again.
public final class Transcripts {
  private static final Path DIRECTORY = Path.of("src/test/resources/transcripts");

  private Transcripts() {}

  /// Asserts that the text of `report`, with a further line break, is the content of `NAME.txt`.
  public static void assertTranscript(String name, Object report) {
    var file = DIRECTORY.resolve(name + ".txt");
    var text = report + "\n";
    try {
      if (Boolean.getBoolean("rewrite")) {
        Files.writeString(file, text);
      }
      assertEquals(Files.readString(file), text, "see " + file + ", or run with -Drewrite=true");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
