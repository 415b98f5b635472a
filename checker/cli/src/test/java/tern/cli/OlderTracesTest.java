package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.ceph.trace.format.TraceFile;
import tern.cli.MainTest.Outcome;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the traces that commit 393ba0aa wrote, before the model's first corrections.
final class OlderTracesTest {
  private static final Path OLDER = Path.of("src/test/resources/released/393ba0aa");
  private static final String CORRECTED = "; the trace predates these corrections of the model: ";

  @TempDir private Path directory = Path.of("");

  private static Outcome tern(int status, String... words) {
    var outcome = MainTest.tern(words);
    assertEquals(status, outcome.status(), outcome.toString());
    return outcome;
  }

  private static JsonNode json(Outcome outcome) {
    return JsonMapper.shared().readTree(outcome.out());
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.replaceAll("\\s+", " ").contains(part), text);
  }

  private static String older(String name) {
    return OLDER.resolve(name).toString();
  }

  private String edited(String name, UnaryOperator<String> edit) throws IOException {
    var text = Files.readString(OLDER.resolve(name));
    var changed = edit.apply(text);
    assertFalse(changed.equals(text), "the edit changes nothing");
    return Files.writeString(directory.resolve(name), changed).toString();
  }

  private static void assertUnexcused(String file) {
    assertFalse(json(tern(1, "replay", "--json", file)).has("correction"));
    assertFalse(json(tern(1, "validate", "--kernel-only", "--json", file)).has("correction"));
  }

  private static String withRevision(String text) {
    return text.replace(
        "\"tern\":1,", "\"tern\":1,\"revision\":%d,".formatted(TraceHeader.REVISION));
  }

  @ParameterizedTest
  @CsvSource({
    "newest-map.ndjson, 10, newest-map",
    "always-reconnect.ndjson, 15, always-reconnect",
    "snapshot-table.ndjson, 12, snapshot-table",
    "recovered-root.itf.json, 4, recovered-root",
    "reconnected-cap.ndjson, 24, reconnected-cap",
    "split-lock.ndjson, 12, split-lock",
    "empty-resolve.ndjson, 15, empty-resolve",
  })
  @Tag("exhaustive")
  void aTraceStopsAtItsCorrection(String name, int step, String correction) throws IOException {
    for (var outcome :
        List.of(
            tern(1, "replay", "--json", older(name)),
            tern(1, "validate", "--kernel-only", "--json", older(name)))) {
      assertContains(json(outcome).required("correction").asString(), correction);
      assertEquals(step, json(outcome).required("step").asInt());
    }
    var explained = tern(1, "explain", older(name)).out();
    assertContains(explained, "; the trace predates ");
    assertContains(explained, correction);
    assertContains(explained, "step " + step + " (unchecked): ");
    assertUnexcused(edited(name, OlderTracesTest::withRevision));
  }

  @Test
  void aConversionHasThePossibleStepsAndSaysSo() {
    var outcome = tern(1, "explain", "--format", "ndjson", older("newest-map.ndjson"));
    assertContains(outcome.err(), "step 10: PublishStopped(r1) is not allowed" + CORRECTED);
    var written = TraceFile.parse("out", outcome.out());
    assertEquals(9, written.steps().size());
    assertEquals(TraceHeader.REVISION, written.head().revision());
  }

  @Test
  void aTraceThatLosesItsViolationIsNotWhole() throws IOException {
    assertContains(
        tern(1, "replay", older("alone-in-doubt.ndjson")).out(),
        "does not end in RejoinSendRejoinsFirst" + CORRECTED + "newest-map, always-reconnect");
    tern(2, "replay", edited("alone-in-doubt.ndjson", OlderTracesTest::withRevision));
  }

  @Test
  void aTraceOfRevisionOneStillEndsInItsViolation() {
    var file = OLDER.resolveSibling("revision-1/untold-session.ndjson").toString();
    assertEquals(19, json(tern(0, "replay", "--json", file)).required("steps").asInt());
  }

  @Test
  @Tag("exhaustive")
  void aTraceOfRevisionTwoHasItsOwnRepairsOrNamesTheCorrectionsSince() {
    var file = OLDER.resolveSibling("8bbea781/trace/split-freeze.ndjson").toString();
    assertContains(tern(0, "replay", file).err(), "reading it as sound-KeepFrozenRoot");
    var replayed = json(tern(1, "replay", "--json", "--protocol", "sound", file));
    assertEquals(30, replayed.required("step").asInt());
    assertContains(replayed.required("correction").asString(), "split-replica");
  }

  @Test
  @Tag("exhaustive")
  void aTraceOfRevisionThreeOpensWholeOrNamesTheCorrectedRepair() {
    var file = OLDER.resolveSibling("f54d3f96/delayed-prep.ndjson").toString();
    assertEquals(23, json(tern(0, "replay", "--json", file)).required("steps").asInt());
    var replayed = json(tern(1, "replay", "--json", "--protocol", "sound", file));
    assertContains(replayed.required("correction").asString(), "delayed-prep");
  }

  @Test
  void aLogOfRevisionFourNamesTheCorrectedReconnect() {
    var file = OLDER.resolveSibling("d3fd62b1/unheard-reconnect.ndjson").toString();
    var validated = json(tern(1, "validate", "--kernel-only", "--json", file));
    assertEquals(47, validated.required("step").asInt());
    assertEquals(
        "unheard-reconnect, ended-cap, deferred-in-rejoin",
        validated.required("correction").asString());
  }

  @Test
  void aLogOfRevisionFiveNamesTheCorrectedEndOfACap() {
    var file = OLDER.resolveSibling("79a0e2b5/ended-cap.ndjson").toString();
    var validated = json(tern(1, "validate", "--kernel-only", "--json", file));
    assertEquals(17, validated.required("step").asInt());
    assertEquals("ended-cap", validated.required("correction").asString());
  }

  @Test
  void aTraceOfRevisionSixOpensWholeAndNamesTheCorrectedRejoin() {
    var file = OLDER.resolveSibling("94dbba92/orphan-cap.ndjson").toString();
    var replayed = json(tern(1, "replay", "--json", file));
    assertEquals(54, replayed.required("step").asInt());
    assertEquals("deferred-in-rejoin", replayed.required("correction").asString());
    assertContains(tern(1, "explain", file).out(), "step 91 (unchecked): ");
  }

  @Test
  void aTraceOfRevisionSevenIsReadWithoutInvitations() {
    var file = OLDER.resolveSibling("ede3bfd6/uninvited.ndjson").toString();
    var outcome = tern(0, "replay", "--json", file);
    assertContains(outcome.err(), "reading it as sound-InviteClient");
    assertEquals(22, json(outcome).required("steps").asInt());
    assertContains(tern(0, "validate", "--kernel-only", file).out(), "(sound-InviteClient)");
    var strict = tern(1, "validate", "--kernel-only", "--protocol", "sound", file);
    assertContains(strict.out(), "the cause: InviteClient");
  }

  /// The log lacks the flush of `FlushCapNotices`, a repair that every release of revision 7 had.
  @Test
  void aLogIsNotExcusedFromTheRepairsOfItsOwnRelease(@TempDir Path directory) throws IOException {
    var text = Files.readString(OLDER.resolveSibling("79a0e2b5/client-back.ndjson"));
    var log = directory.resolve("log.ndjson");
    Files.writeString(log, text.replaceFirst("\"revision\":\\d", "\"revision\":7"));
    assertContains(tern(1, "validate", "--kernel-only", log.toString()).out(), "step 40");
  }

  @Test
  void aLogOfAGeneratedClusterIsReadWithTheRepairsOfItsRelease() {
    var log = OLDER.resolveSibling("ede3bfd6/generated.ndjson").toString();
    assertContains(tern(0, "validate", log).err(), "reading it as sound-InviteClient");
    assertContains(tern(1, "validate", "--protocol", "sound", log).out(), "step 48");
  }

  @Test
  void anOlderWalkThatSoundRejectsNamesTheNewerRepairs() {
    var steps = OLDER.resolveSibling("79a0e2b5/client-back.steps").toString();
    var error = tern(2, "fuzz", "--replay", steps, "--protocol", "sound").err();
    assertTrue(error.matches("(?s).*step 28.*fewer repairs.*FlushCapNotices.*"), error);
    assertContains(tern(0, "fuzz", "--replay", steps).err(), "had fewer repairs; reading it as");
    var log = OLDER.resolveSibling("79a0e2b5/client-back.ndjson").toString();
    var report = tern(1, "validate", "--kernel-only", "--protocol", "sound", log).out();
    assertTrue(report.matches("(?s).*step 28.*fewer repairs.*FlushCapNotices.*"), report);
    assertContains(tern(0, "validate", "--kernel-only", log).err(), "had fewer repairs");
  }

  @Test
  void aMissingFieldIsExcusedOnlyInAnOlderTrace() throws IOException {
    var name = "discover.itf.json";
    assertContains(tern(0, "replay", older(name)).err(), "not comparing discovers");
    assertContains(
        tern(1, "replay", edited(name, OlderTracesTest::withRevision)).out(), "discovers");
  }

  @Test
  void aTraceWithoutARevisionIsNewerIfOneStateHasANewField() throws IOException {
    var current = tern(0, "explain", "--format", "itf", older("discover.itf.json")).out();
    var lines = current.replace(",\"revision\":" + TraceHeader.REVISION, "").lines().toList();
    var old = Files.readAllLines(OLDER.resolve("discover.itf.json"));
    int last = lines.size() - 2;
    var mixed = String.join("\n", lines).replace(lines.get(last), old.get(last));
    var file = Files.writeString(directory.resolve("mixed.itf.json"), mixed).toString();
    assertContains(tern(1, "replay", file).out(), "step 3: ");
  }

  @Test
  void aWrongStepIsNotExcusedInAModelThatNoCorrectionConcerns() throws IOException {
    var wrong =
        """
        {"tern":1,"model":"cancel","protocol":"seed","repairs":[]}
        {"action":"HandleExportAck","params":{"r":0,"p":1}}
        """;
    assertUnexcused(Files.writeString(directory.resolve("wrong.ndjson"), wrong).toString());
  }

  @Test
  void aListOfStepsIsShownUpToItsCorrection() throws IOException {
    var steps =
        TraceFile.read(OLDER.resolve("newest-map.ndjson")).steps().stream()
            .map(it -> String.valueOf(it.call()))
            .toList();
    var file = Files.write(directory.resolve("old.steps"), steps).toString();
    var outcome = tern(2, "fuzz", "stopping-recovers", "--network", "loss", "--replay", file);
    assertContains(outcome.out(), "PublishWanted(r0)");
    assertContains(
        outcome.err(), "step 10: PublishStopped(r1) is not enabled" + CORRECTED + "newest-map");
    assertContains(
        tern(2, "page", "stopping-recovers", "--steps", String.join(";", steps)).err(),
        CORRECTED + "newest-map");
  }
}
