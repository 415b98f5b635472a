package tern.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.cli.MainTest.Outcome;

/// Checks that no command overwrites a file that it reads.
final class FilesInUseTest {
  private static final Path MODEL =
      Path.of(System.getProperty("tern.home", "..")).resolve("spec/models/cancel.cfg");
  private static final String SITUATION = "r0 exporting /a";

  @TempDir private Path directory = Path.of("");
  private Path model = MODEL;

  @BeforeEach
  void copy() throws IOException {
    directory = directory.toRealPath(); // a trace names its model by the real path
    model = Files.copy(MODEL, directory.resolve("my.cfg"));
  }

  private SortedMap<String, String> contents() throws IOException {
    var contents = new TreeMap<String, String>();
    try (var files = Files.list(directory)) {
      for (var file : files.toList()) {
        contents.put(String.valueOf(file.getFileName()), Files.readString(file));
      }
    }
    return contents;
  }

  /// Asserts that a command fails with the given one-line error and changes no file.
  private void assertRefused(String error, String... words) throws IOException {
    var before = contents();
    var outcome = MainTest.tern(words);
    assertEquals(before, contents());
    assertEquals(new Outcome(2, "", "tern: " + error + "\n"), outcome);
  }

  private static String keepsSource(Object file) {
    return "cannot write %s: this would replace a source file that may be hand-written; choose another name"
        .formatted(file);
  }

  private String at(String name) {
    return directory.resolve(name).toString();
  }

  private String[] find(String... options) {
    var words = new ArrayList<>(List.of("find", model.toString(), SITUATION));
    words.addAll(List.of(options));
    return words.toArray(new String[0]);
  }

  @Test
  void theModelIsNotReplacedByTheConfigurationBesideAModule() throws IOException {
    assertRefused(keepsSource(model), find("--format", "tla", "--output", at("my.tla")));
  }

  @Test
  void aModelThatIsReadIsNotWritten() throws IOException {
    var error = keepsSource(model);
    assertRefused(error, find("--output", at("my.cfg")));
    assertRefused(error, find("--trace", at("my.cfg")));
    assertRefused(error, "check", at("my.cfg"), "--junit-xml", at("my.cfg"));
    assertRefused(error, "explore", at("my.cfg"), "--dot", at("my.cfg"));
    assertRefused(error, "liveness", at("my.cfg"), "--output", at("my.cfg"));
    assertRefused(error, "diff", at("my.cfg"), "seed", "sound", "--output", at("my.cfg"));
  }

  @Test
  void anInputIsNotOverwrittenThroughAnotherPath() throws IOException {
    var trace = directory.resolve("t.ndjson");
    assertEquals(0, MainTest.tern(find("--trace", trace.toString())).status());
    Files.createSymbolicLink(directory.resolve("link"), trace);
    Files.createLink(directory.resolve("twin"), trace);
    for (var name : List.of("link", "twin", "./t.ndjson", "T.Ndjson")) {
      assertRefused(
          "cannot write %s, which is %s: this command reads it; name another file"
              .formatted(at("") + "/" + name, trace),
          "explain",
          trace.toString(),
          "--output",
          at("") + "/" + name);
    }
  }

  @Test
  void aTraceThatIsReadIsNotWritten() throws IOException {
    assertEquals(0, MainTest.tern(find("--trace", at("t.ndjson"))).status());
    assertRefused(
        "cannot write %s: this command reads it; name another file".formatted(at("t.ndjson")),
        "explain",
        at("t.ndjson"),
        "--format",
        "itf",
        "--output",
        at("t.ndjson"));
    Files.move(directory.resolve("t.ndjson"), directory.resolve("T.java"));
    assertRefused(keepsSource(at("T.java")), "replay", at("T.java"), "--as-test", at("T.java"));
  }

  @Test
  void theModelThatATraceNamesIsNotWritten() throws IOException {
    assertEquals(0, MainTest.tern(find("--trace", at("t.ndjson"))).status());
    assertRefused(keepsSource(model), "explain", at("t.ndjson"), "--output", at("my.cfg"));
  }

  @Test
  void twoOptionsCannotNameTheSameFile() throws IOException {
    assertRefused(
        "two options name the same file: " + at("x"),
        find("--trace", at("x"), "--output", at("x")));
    assertRefused(
        "two options name the same file: " + at("x.cfg"),
        find("--trace", at("x.cfg"), "--format", "tla", "--output", at("x.tla")));
    assertRefused(
        "two options name the same file: " + at("x"),
        "explore",
        at("my.cfg"),
        "--dot",
        at("x"),
        "--checkpoint",
        at("x"));
  }

  @Test
  @Tag("exhaustive")
  void aCheckpointIsNotOverwrittenByTheDotFile() throws IOException {
    var explored =
        MainTest.tern("explore", at("my.cfg"), "--max-states", "50", "--checkpoint", at("x.ckpt"));
    assertEquals(2, explored.status(), explored.toString());
    var before = Files.readAllBytes(directory.resolve("x.ckpt"));
    assertEquals(
        new Outcome(
            2,
            "",
            "tern: cannot write %s: this command reads it; name another file\n"
                .formatted(at("x.ckpt"))),
        MainTest.tern("explore", "--resume", at("x.ckpt"), "--dot", at("x.ckpt")));
    assertArrayEquals(before, Files.readAllBytes(directory.resolve("x.ckpt")));
  }

  @Test
  void anOutputOptionThatWouldBeIgnoredIsRejected() throws IOException {
    var error = "--format and --output apply only to a single trace; ";
    assertRefused(error + "name a finding, without --write", "findings", "--output", at("x"));
    assertRefused(
        error + "name a model, without --json", "diff", "seed", "sound", "--output", at("x"));
  }

  @Test
  void anyOtherFileThatIsNamedIsReplaced() throws IOException {
    Files.writeString(directory.resolve("x"), "old");
    assertEquals(new Outcome(0, "", ""), MainTest.tern(find("--output", at("x"))));
    var text = Objects.requireNonNull(contents().get("x"));
    assertTrue(text.startsWith("Model " + model + ","), text);
  }
}
