package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.Installation;
import tern.cli.MainTest.Outcome;

/// Checks that the traces and pages that the commands write can be opened again.
final class WrittenTraceTest {
  @TempDir private Path directory = Path.of("");

  private Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  private Path write(String name, String text) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private Path model(String name) throws IOException {
    return write(name, Files.readString(Installation.models().resolve("cancel.cfg")));
  }

  @Test
  @Tag("exhaustive")
  void aTraceFindsItsModelAfterBothWereCopiedAndTheOriginalChanged() throws IOException {
    model("old/models/own.cfg");
    var traces = Files.createDirectories(directory.resolve("old/traces"));
    tern(0, "find TMP/old/models/own.cfg any died --trace TMP/old/traces/a");
    tern(0, "explain TMP/old/traces/a --format itf --output TMP/old/b");
    tern(
        1,
        "fuzz TMP/old/models/own.cfg --events 3000 --random-seed 1 --until first --output TMP/old/traces --log TMP/old/c");
    List<String> found;
    try (var files = Files.list(traces)) {
      found =
          files.map(it -> "traces/" + it.getFileName()).filter(it -> it.endsWith("json")).toList();
    }
    Files.move(directory.resolve("old"), directory.resolve("new"));
    write("old/models/own.cfg", "no model");
    for (var trace : List.of("traces/a", "b", "c", found.getFirst())) {
      assertEquals("", tern(0, "replay TMP/new/" + trace).err());
    }
    assertContains(tern(1, "validate TMP/new/c --kernel-only").out(), "all allowed");
  }

  @Test
  void aTraceFromStandardOutputFindsItsModelAnywhereAndAfterAMove() throws IOException {
    var model = Path.of("").toAbsolutePath().relativize(model("old/own.cfg"));
    var trace = tern(0, "find " + model + " any died --format ndjson").out();
    write("far/away/trace", trace);
    tern(0, "replay TMP/far/away/trace");
    write("old/trace", trace);
    Files.move(directory.resolve("old"), directory.resolve("new"));
    assertContains(tern(0, "replay TMP/new/trace").err(), "new/own.cfg");
    assertContains(tern(2, "replay TMP/far/away/trace").err(), "--model");
  }

  /// Released versions named the model relative to their working directory.
  @Test
  void anOldTraceFindsItsModelInADirectoryAboveIt() throws IOException {
    model("models/own.cfg");
    var trace = Files.readString(Installation.spec().resolve("findings/unknown-cancel.ndjson"));
    write("found/trace", trace.replace("\"cancel\"", "\"models/own.cfg\""));
    tern(0, "replay TMP/found/trace");
    write("own.cfg", Files.readString(directory.resolve("models/own.cfg")));
    write("trace", trace.replace("\"cancel\"", "\"own.cfg\""));
    assertContains(tern(2, "replay TMP/trace --class-path .").err(), "--class-path applies only");
  }

  @Test
  void aTraceFromWindowsFindsItsModel() throws IOException {
    model("mine/own.cfg");
    var trace = Files.readString(Installation.spec().resolve("findings/unknown-cancel.ndjson"));
    write("out/trace", trace.replace("\"cancel\"", "\"..\\\\mine\\\\own.cfg\""));
    assertEquals("", tern(0, "replay TMP/out/trace").err());
  }

  @Test
  void aBackslashInTheNameOfAModelIsKept() throws IOException {
    var model = model("a\\own.cfg").toString();
    write("a/own.cfg", "no model");
    MainTest.tern("find", model, "any died", "--trace", directory.resolve("trace").toString());
    assertEquals("", tern(0, "replay TMP/trace").err());
  }

  @Test
  void aCheckpointFindsItsModelAfterBothWereMoved() throws IOException {
    model("old/own.cfg");
    tern(2, "explore TMP/old/own.cfg --protocol sound --max-states 50 --checkpoint TMP/old/saved");
    Files.move(directory.resolve("old"), directory.resolve("new"));
    tern(2, "explore --resume TMP/new/saved --max-states 100");
  }

  @Test
  void aTraceWithoutStepsIsRead() {
    tern(0, "find cancel r0 owns /a --trace TMP/found");
    tern(1, "fuzz cancel 'r0 owns /a' --events 1 --random-seed 1 --output TMP");
    tern(0, "replay TMP/found TMP/cancel-situation.ndjson");
  }

  @Test
  void aConvertedTraceDoesNotClaimAViolationThatARepairRemoves() {
    var trace = Installation.spec().resolve("findings/unknown-cancel.ndjson");
    assertContains(tern(0, "explain '" + trace + "' --format ndjson").out(), "\"violates\"");
    tern(0, "explain '" + trace + "' --repair IgnoreUnknownCancel --format ndjson --output TMP/t");
    tern(0, "replay TMP/t");
  }

  @Test
  void aTraceIsReadWhateverTheValuesOfItsConstants() {
    var odd = "line\n\033[31m" + "x".repeat(2000);
    tern(
        1,
        "explore org.example.Drift --set limit=1 --set above=A --set 'below="
            + odd
            + "' --format ndjson --output TMP/class");
    tern(0, "find cancel any died --set 'Repairs={\n}' --trace TMP/model");
    tern(0, "replay TMP/class TMP/model");
    assertContains(tern(0, "explain TMP/model").out(), "Repairs = {\\u000a}");
    assertFalse(tern(0, "explain TMP/class").out().contains("\033"));
  }

  @ParameterizedTest
  @CsvSource({"conform", "check"})
  void aComparisonThatCannotSucceedIsRefusedBeforeTheClassIsExplored(String command)
      throws IOException {
    var drift =
        command
            + " org.example.Drift --set limit=2000000000 --set above=A --set below=B --spec TMP/Drift.tla --time 5s";
    assertContains(tern(2, drift).err(), "no such file");
    write("Drift.tla", "---- MODULE Drift ----\nCONSTANTS limit, above, below\n====\n");
    assertContains(tern(2, drift).err(), "must be a record");
  }

  @Test
  void aWidthThatHasNoEffectIsNoted() {
    var outcome = tern(0, "find cancel r0 owns /a --format ndjson --width 90");
    assertContains(outcome.err(), "--width has no effect");
  }

  @Test
  void aTraceOfAGeneratedClusterIsReferredToValidate() {
    tern(
        0,
        "fuzz --ranks 2 --directories 5 --protocol sound --events 9 --random-seed 1 --log TMP/log");
    assertContains(tern(2, "explain TMP/log").err(), "tern validate");
  }

  @ParameterizedTest
  @CsvSource({
    "5000000000, millis > 5, 1",
    "5000000000, millis = 10000000000, 2",
    "5000000000, seconds >= 15000000.0, 3",
    "250, seconds = 0.50, 2",
    "500, seconds = 1, 2",
    "1, millis = 3 and \"a\" \\in leader, 3",
  })
  void aPredicateComparesNumbersOfAnyType(long period, String predicate, int steps) {
    var command =
        "find org.example.Ticker --set period=%d '%s' --json".formatted(period, predicate);
    assertContains(tern(0, command).out(), "\"steps\":" + steps);
  }

  @Test
  void aLongIsANumberInJson() {
    assertContains(tern(1, "explore org.example.Ticker --set period=7 --json").out(), "{\"by\":7}");
  }

  @ParameterizedTest
  @CsvSource({"explain", "replay"})
  void aTraceThatThePageCannotOpenIsRefused(String command) throws IOException {
    var steps =
        """
        {"action":"AuthPin","params":{"r":0,"d":"/a"}}
        {"action":"AuthUnpin","params":{"r":0,"d":"/a"}}
        """;
    write(
        "long",
        "{\"tern\":1,\"model\":\"handover\",\"set\":{\"MaxPins\":\"9999\"}}\n"
            + steps.repeat(1001));
    var error = tern(2, command + " TMP/long --format html --output TMP/page.html").err();
    assertContains(error, "2,002 steps, but the page opens at most 2,000");
    assertFalse(Files.exists(directory.resolve("page.html")));
  }

  @ParameterizedTest
  @CsvSource({
    "explore cancel --format ndjson --output",
    "check cancel --kernel-only --junit-xml",
    "fuzz cancel --events 1 --log",
  })
  void aFileNameThatIsTooLongIsRefusedBeforeTheWork(String command) {
    var outcome = tern(2, command + " TMP/" + "x".repeat(300));
    assertContains(outcome.err(), "cannot write");
    assertEquals("", outcome.out());
  }

  @Test
  void aTraceOfAClassCannotGoOnAfterAFatalFailure() throws IOException {
    tern(1, "explore org.example.Mistakes$Dying --output TMP/t --format ndjson");
    tern(0, "replay TMP/t");
    var lines = Files.readAllLines(directory.resolve("t"));
    write("t", String.join("\n", lines) + "\n" + lines.getLast() + "\n");
    var outcome = tern(1, "replay TMP/t");
    assertContains(outcome.out() + outcome.err(), "is not enabled");
  }

  /// The class is compiled here, because Maven may run in a locale that cannot name its file.
  @Test
  void anActionMayHaveANameOutsideAscii() throws IOException {
    var source =
        """
        import java.util.List;
        import tern.checker.engine.Step;
        import tern.harness.*;

        public record Grows() implements StateMachine<Integer, Object> {
          record Größe(int länge) {}

          public Integer initial() { return 0; }

          public List<Step<Integer, Object>> steps(Integer size) {
            return List.of(new Step<>(new Größe(size), 1));
          }

          public List<Property<Integer>> properties() {
            return List.of(Property.always("Empty", size -> size == 0));
          }
        }
        """;
    var file = write("Grows.java", source).toString();
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, file));
    for (var format : List.of("ndjson", "itf")) {
      tern(1, "explore Grows --class-path TMP --output TMP/t --format " + format);
      assertContains(tern(0, "explain --class-path TMP TMP/t").out(), "Größe");
    }
  }
}
