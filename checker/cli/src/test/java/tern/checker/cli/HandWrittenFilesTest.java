package tern.checker.cli;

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
import tern.checker.binding.Installation;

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
}
