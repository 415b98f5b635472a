package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.cli.MainTest.Outcome;

/// Tests the options and exit codes of `tern validate --spec`.
final class ValidateSpecTest {
  @TempDir private Path directory = Path.of("");

  private Outcome validate(String log, String... options) throws IOException {
    var library = Files.createDirectories(directory.resolve("library"));
    Files.writeString(
        library.resolve("Dial.tla"),
        """
        ---- MODULE Dial ----
        EXTENDS Naturals
        VARIABLE x
        Init == x = 0
        Up == x' = x + 1
        Spin == x' \\in 0..10000
        Next == Up \\/ Spin
        ====
        """);
    var module =
        Files.writeString(directory.resolve("M.tla"), "---- MODULE M ----\nEXTENDS Dial\n====");
    var config = Files.writeString(directory.resolve("Small.cfg"), "INIT Init NEXT Next");
    var file = Files.writeString(directory.resolve("log"), log.replace('\'', '"'));
    var words =
        Stream.of("validate", file, "--spec", module, "--config", config, "--library", library);
    var outcome =
        MainTest.tern(
            Stream.concat(words, Stream.of(options)).map(Object::toString).toArray(String[]::new));
    var place = directory + "/";
    return new Outcome(
        outcome.status(), outcome.out().replace(place, ""), outcome.err().replace(place, ""));
  }

  @Test
  void aRejectedLogExitsWith1() throws IOException {
    var outcome = validate("{'time':7,'action':'Up','state':{'x':2}}", "--ignore-key", "time");
    assertEquals(1, outcome.status());
    assertTrue(outcome.out().contains("x: 2 vs 1"), outcome.out());
  }

  @Test
  @Tag("exhaustive")
  void anUndecidedLogExitsWith2() throws IOException {
    var outcome = validate("{'action':'Spin'}\n{'action':'Up','state':{'x':0}}", "--json");
    assertEquals(2, outcome.status());
    assertTrue(outcome.out().contains("\"verdict\":\"undecided\""), outcome.out());
    assertTrue(outcome.err().startsWith("tern: log:1: undecided: "), outcome.err());
  }

  @Test
  void anOptionOfCephsModelIsRefused() throws IOException {
    var outcome = validate("{'action':'Up'}", "--kernel-only");
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("cannot be combined with --kernel-only"), outcome.err());
  }

  @Test
  @Tag("exhaustive")
  void anErrorInALogShowsWhatToCorrect() throws IOException {
    assertEquals(
        "tern: log:1: not a valid action name: \" Up \"\n", validate("{'action':' Up '}").err());
    assertEquals(
        "tern: log:1: not a trace: expected a JSON object on each line, ITF, or TLC's text (State 1: ...); remove any other line, such as a comment\n",
        validate("# of today\n{'action':'Up'}").err());
  }
}
