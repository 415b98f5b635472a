package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.example.Drift;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.cli.MainTest.Outcome;

/// Tests when `tern fuzz` reports a violation, and the files that it writes for it.
final class FuzzOutputTest {
  private static final String LOSS = "fuzz handover --protocol sound --network loss ";

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void stopObserving() {
    Drift.OBSERVER.remove();
  }

  private Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  private Outcome drift(int status, int limit, String above, String below, String more) {
    return tern(
        status,
        "fuzz org.example.Drift --set limit=%d --set 'above=%s' --set 'below=%s' --events 300 --random-seed 1 %s"
            .formatted(limit, above, below, more));
  }

  private Set<String> files(String suffix) {
    try (var files = Files.walk(directory)) {
      return new TreeSet<>(
          files.map(it -> it.getFileName().toString()).filter(it -> it.endsWith(suffix)).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest
  @CsvSource({
    "x < 3, x > -3, Drift-x-3.ndjson",
    "上限, 下限, Drift-下限.ndjson",
    "safe, SAFE, Drift-",
    "a b, aB, Drift-",
    "../.., ?, Drift.ndjson",
  })
  void violationsWithSimilarNamesHaveFilesOfTheirOwn(String above, String below, String name) {
    drift(1, 2, above, below, "--output TMP");
    for (var suffix : List.of(".ndjson", ".txt", ".java")) {
      var distinct = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
      distinct.addAll(files(suffix));
      assertEquals(2, distinct.size(), files("").toString());
    }
    assertContains(files(".ndjson").toString(), name);
  }

  @Test
  void longNamesAreCut() {
    drift(1, 2, "界".repeat(200) + "a", "界".repeat(200) + "b", "--output TMP");
    assertEquals(2, files(".java").size());
  }

  @Test
  void anotherCampaignKeepsTheFilesAndTheSameCampaignAddsNone() throws IOException {
    drift(1, 2, "A", "B", "--output TMP");
    var first = Files.readString(directory.resolve("Drift-A.ndjson"));
    drift(1, 3, "A", "B", "--output TMP");
    drift(1, 3, "A", "B", "--output TMP");
    assertEquals(first, Files.readString(directory.resolve("Drift-A.ndjson")));
    assertEquals(
        Set.of("Drift-A.ndjson", "Drift-A-2.ndjson", "Drift-B.ndjson", "Drift-B-2.ndjson"),
        files(".ndjson"));
  }

  @Test
  void concurrentCampaignsKeepEachOthersFiles() {
    IntStream.rangeClosed(1, 3)
        .mapToObj(limit ->
            CompletableFuture.runAsync(
                () -> drift(1, limit, "A", "B", "--output TMP"), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    assertEquals(6, files(".ndjson").size(), files("").toString());
  }

  @Test
  void aViolationIsOnDiskBeforeItIsShrunk() {
    var seen = new ArrayList<Set<String>>();
    Drift.OBSERVER.set(() -> seen.add(files(".ndjson")));
    drift(1, 2, "A", "B", "--output TMP");
    assertTrue(
        seen.contains(Set.of("Drift-A-unshrunk.ndjson", "Drift-B-unshrunk.ndjson")),
        Set.copyOf(seen).toString());
    assertEquals(Set.of("Drift-A.ndjson", "Drift-B.ndjson"), files(".ndjson"));
  }

  /// The line with the rate marks the end of the campaign.
  @ParameterizedTest
  @CsvSource({
    "org.example.HourClock --set hours=5 --events 100 --json, Found Early: [{\"action\":\"Tick\"",
    "org.example.HourClock --set hours=5 --events 100 --json --output TMP, HourClock-Early.ndjson",
  })
  void theSeedAndEachViolationArePrintedBeforeTheCampaignEnds(String options, String found) {
    var err = tern(1, "fuzz --random-seed 1 " + options).err();
    assertContains(err.lines().findFirst().orElseThrow(), "--random-seed 1");
    assertContains(err.substring(0, err.indexOf("events/s")), found);
  }

  @Test
  @Timeout(300)
  @Tag("exhaustive")
  void aKilledCampaignOnAGeneratedClusterKeepsItsViolation() throws Exception {
    var command =
        "fuzz --ranks 3 --directories 10 --set MaxFailures=9 --set MaxStops=9 --set MaxStandbys=9 --check-every 0 --time 1h --random-seed 59 --output";
    var words = new ArrayList<>(TranscriptTest.split(command));
    words.add(directory.toString());
    var process = TernProcess.start(List.of("-XX:TieredStopAtLevel=1"), words);
    try {
      while (process.isAlive() && traces().isEmpty()) {
        Thread.sleep(10);
      }
      assertTrue(process.isAlive());
    } finally {
      process.destroyForcibly().waitFor();
    }
    // The exit code depends on whether the trace was shrunk in time, and so names its violation.
    var validated = MainTest.tern("validate", traces().getFirst().toString());
    assertContains(validated.out(), "aborts on assertion");
  }

  @Test
  @Tag("exhaustive")
  void anInterruptedCampaignPrintsTheViolationsThatItHasNotShrunk() throws Exception {
    var words = List.of("fuzz", "org.example.Stalling", "--time", "1h");
    var process = TernProcess.start(List.of("-XX:TieredStopAtLevel=1"), words);
    assertTrue(process.inputReader().lines().anyMatch("blocked"::equals));
    assertTrue(process.toHandle().destroy());
    assertEquals(
        List.of("tern: interrupted", "Found Small, not yet shrunk: [Up, Up]"),
        process.errorReader().lines().toList());
  }

  private List<File> traces() {
    return List.of(
        Objects.requireNonNull(
            directory
                .toFile()
                .listFiles(it -> it.toString().endsWith(".ndjson") && it.length() > 0)));
  }

  @Test
  void anExceptionIsSavedLikeAnyOtherViolation() {
    tern(1, "fuzz org.example.Divider --events 100 --random-seed 1 --output TMP");
    assertEquals(
        Set.of(
            "Divider-Small.ndjson",
            "Divider-Quotient-throws-ArithmeticException.ndjson",
            "Divider-throws-IllegalStateException.ndjson"),
        files(".ndjson"));
    assertContains(
        tern(0, "explain TMP/Divider-Quotient-throws-ArithmeticException.ndjson").out(),
        "✗ Quotient throws at the end: ArithmeticException");
    assertContains(
        tern(0, "explain TMP/Divider-throws-IllegalStateException.ndjson").out(),
        "✗ The protocol throws at the end: IllegalStateException: too far, at Divider.java:");
  }

  @Test
  void mermaidShowsALostMessageButNotTheRecorderOfTheHistory() {
    var diagram =
        tern(0, "find org.example.Mailer 'spent.losses = 1' --set losses=1 --format mermaid").out();
    assertContains(diagram, "participant n1 as store\n    Note over n0");
    assertContains(diagram, "n0--xn1: 1 (lost)");
  }

  @Test
  @Tag("exhaustive")
  void aViolationOfAnActorSystemIsSavedAsATraceAndAsATest() {
    tern(1, "fuzz org.example.Mailer --set restarts=1 --events 300 --random-seed 1 --output TMP");
    assertContains(tern(0, "explain TMP/Mailer-Kept.ndjson").out(), "store restarts");
    var file = directory.resolve("FuzzMailerKeptTest.java");
    var failure =
        assertThrows(
            InvocationTargetException.class,
            () -> TestFileTest.run(file, "org.example.FuzzMailerKeptTest", directory));
    assertContains(String.valueOf(failure.getCause()), "✗ Kept does not hold after 5 steps");
  }

  @Test
  void aViolationIsPrintedIfItsFileCannotBeWritten() {
    var output = directory.resolve("out").toFile();
    Drift.OBSERVER.set(output::delete);
    assertContains(drift(2, 2, "A", "B", "--output TMP/out").err(), "Again: .replay(");
  }

  @ParameterizedTest
  @CsvSource({"src/test/java/found, found", "other, org.example"})
  void theTestForAClassFailsWithTheViolation(String output, String home) {
    drift(1, 2, "上 */ \\u000a", "B", "--output TMP/" + output);
    var file = directory.resolve(output).resolve("FuzzDrift上U000aTest.java");
    var failure =
        assertThrows(
            InvocationTargetException.class,
            () -> TestFileTest.run(file, home + ".FuzzDrift上U000aTest", directory));
    assertInstanceOf(AssertionError.class, failure.getCause());
    assertContains(failure.getCause().toString(), "after 2 steps");
  }

  @Test
  @Tag("exhaustive")
  void aDirectoryThatIsNoJavaPackageGetsEverythingButTests() {
    var command = "fuzz cancel --random-seed 1 --output TMP/src/test/java/fuzz-found --events ";
    assertContains(tern(0, command + 1).err(), "fuzz-found, which is not a valid Java name");
    tern(1, command + 5000);
    assertEquals(List.of(3, 0), List.of(files(".ndjson").size(), files(".java").size()));
  }

  @Test
  @Tag("exhaustive")
  void aListOfStepsNamesItsModelProtocolAndFault() throws IOException {
    tern(1, LOSS + "--scale 2 --events 2000 --random-seed 1 --output TMP");
    var file = directory.resolve("handover-RestInv-no-loss.steps");
    var diagram = tern(1, "fuzz --replay " + file).out();
    assertContains(diagram, "Lose(r0, r1)");
    assertEquals(diagram, tern(1, LOSS + "--scale 2 --replay " + file).out());
    Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
    assertEquals(diagram, tern(1, "fuzz --replay " + file).out());
    assertContains(
        tern(2, "fuzz --set MaxExports=0 --replay " + file).err(),
        "was written for handover --protocol sound");
    assertContains(tern(2, "fuzz --network reset --replay " + file).err(), "--network loss");
    for (var command : List.of("replay ", "explain ")) {
      assertContains(tern(2, command + file).err(), "tern fuzz --replay " + file);
    }
  }

  @Test
  void aListOfStepsOfAClassKeepsItsPredicate() {
    var found =
        tern(
            1,
            "fuzz org.example.Courier --set lossy=false 'arrived = 3' --network duplication --events 300 --random-seed 1 --output TMP");
    assertContains(found.out(), "Not searched: traces with more than 1 network fault");
    assertContains(tern(1, "fuzz --replay TMP/Courier-situation.steps").out(), "Duplicate(0, 1)");
  }

  @Test
  void aListOfStepsWithoutAHeaderNeedsAModelOption() throws IOException {
    Files.writeString(directory.resolve("old.steps"), "ExportDir(r0, /a, r1)\nLose(r0, r1)\n");
    tern(1, LOSS + "--replay TMP/old.steps");
    assertContains(tern(2, "fuzz --replay TMP/old.steps").err(), "does not name its model");
    assertContains(tern(2, "fuzz handover --replay TMP/old.steps").err(), "--network loss");
    assertContains(
        tern(2, LOSS + "--set MaxExports=0 --replay TMP/old.steps").err(), "--protocol, --repair");
    assertContains(tern(2, "explain TMP/old.steps").err(), "--replay");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "' ' | has no steps",
        "{\"ternSteps\":1,\"model\":\"handover\"} | has no steps",
        "{\"ternSteps\":1,\"mod | bad.steps:1: ",
        "{\"ternSteps\":2} | format 1",
        "{\"ternSteps\":1,\"model\":\"handover\",\"network\":[\"fire\"]} | bad.steps:1: ",
      })
  void anEmptyOrDamagedListOfStepsIsRefused(String text, String error) throws IOException {
    Files.writeString(directory.resolve("bad.steps"), text);
    var err = tern(2, LOSS + "--replay TMP/bad.steps").err();
    assertContains(err, error);
    assertFalse(err.contains("internal error"), err);
  }
}
