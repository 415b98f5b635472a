package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.Installation;

/// Tests that no command replaces a user's source file.
final class HandWrittenFilesTest {
  private static final String TRACE = Installation.spec() + "/findings/unknown-cancel.ndjson";

  @TempDir Path directory;

  private String refusal(String command, String file) {
    var words = Stream.of(command.split(" ")).map(it -> it.replace("TRACE", TRACE));
    var outcome =
        MainTest.tern(
            Stream.concat(words, Stream.of(directory.resolve(file).toString()))
                .toArray(String[]::new));
    return outcome.status() == 2 ? outcome.err() : "";
  }

  @ParameterizedTest
  @CsvSource({
    "replay TRACE --as-test, KeptTest.java",
    "explain TRACE --format tla --output, Helpers.tla",
    "explain TRACE --format ndjson --output, Lock.java",
    "explore cancel --dot, Lock.tla",
    "fuzz cancel --events 10 --log, Small.cfg",
    "check cancel --kernel-only --junit-xml, LOCK.JAVA"
  })
  void aHandWrittenFileIsKept(String command, String name) throws IOException {
    var file = Files.writeString(directory.resolve(name), "mine");
    assertEquals(
        "tern: cannot write %s: this would replace a source file that may be hand-written; choose another name\n"
            .formatted(file),
        refusal(command, name));
    assertEquals("mine", Files.readString(file));
  }

  @Test
  void aLinkToAHandWrittenFileIsRefused() throws IOException {
    var file = Files.writeString(directory.resolve("Lock.java"), "mine");
    Files.createSymbolicLink(directory.resolve("trace.txt"), file);
    assertTrue(refusal("explain TRACE --output", "trace.txt").contains("hand-written"));
    assertEquals("mine", Files.readString(file));
  }

  @ParameterizedTest
  @CsvSource({
    "replay TRACE --as-test, NewTest.java",
    "explain TRACE --format tla --output, New.tla"
  })
  void aGeneratedFileIsReplaced(String command, String name) throws IOException {
    assertEquals("", refusal(command, name));
    var generated = Files.readString(directory.resolve(name));
    Files.writeString(directory.resolve(name), generated + "\n");
    assertEquals("", refusal(command, name));
    assertEquals(generated, Files.readString(directory.resolve(name)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aGeneratedTestIsKeptOnceItIsEdited(boolean hasChecksum) throws IOException {
    assertEquals("", refusal("replay TRACE --as-test", "MineTest.java"));
    var file = directory.resolve("MineTest.java");
    var generated = Files.readString(file);
    var unedited = hasChecksum ? generated : generated.replaceFirst("\n//.*Checksum.*\n", "");
    var edited = unedited.replace("\n}\n", "\n  void mine() {}\n}\n");

    Files.writeString(file, edited);
    assertTrue(refusal("replay TRACE --as-test", "MineTest.java").contains("hand-written"));
    assertEquals(edited, Files.readString(file));

    Files.writeString(file, unedited.replace("\n", "\r\n"));
    assertEquals("", refusal("replay TRACE --as-test", "MineTest.java"));
    assertEquals(generated, Files.readString(file));

    // Without a checksum, a test of other traces cannot be told from an edited one.
    Files.writeString(file, unedited);
    assertEquals(hasChecksum, refusal("replay TRACE TRACE --as-test", "MineTest.java").isEmpty());
  }

  @Test
  void theFuzzerKeepsAnEditedTest() throws IOException {
    var command = "fuzz cancel --until first --threads 1 --random-seed 1 --output";
    assertEquals("", refusal(command, "found"));
    try (var files = Files.list(directory.resolve("found"))) {
      var test = files.filter(it -> it.toString().endsWith(".java")).findFirst().orElseThrow();
      var edited = Files.readString(test).replace("\n}\n", "\n  void mine() {}\n}\n");
      Files.writeString(test, edited);
      assertEquals("", refusal(command, "found"));
      assertEquals(edited, Files.readString(test));
    }
  }
}
