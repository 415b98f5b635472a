package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests that no explanation, advice, page or probe costs a command its verdict.
@Tag("exhaustive")
final class VerdictFirstTest {
  private static final Path SPECS = Path.of("src/test/resources/verdicts").toAbsolutePath();

  /// A counter whose code fails in optional work only.
  private static final String FRAGILE =
      """
      import java.util.List;
      import tern.checker.engine.Step;
      import tern.harness.*;

      public record Fragile(boolean hangs) implements StateMachine<Integer, String>, Promises<Integer> {
        public Fragile() { this(false); }
        public Integer initial() { return 0; }
        public List<Step<Integer, String>> steps(Integer n) {
          if (Thread.currentThread().getName().equals("tern-optional")) {
            new java.util.concurrent.Semaphore(hangs ? 0 : 1).acquireUninterruptibly();
            throw new OutOfMemoryError();
          }
          return n < 300 ? List.of(new Step<>("Add", n + 1)) : List.of();
        }
        public List<Property<Integer>> properties() {
          return List.of(Property.always("Early", n -> n < 2), Property.always("Late", n -> n < 300));
        }
      }
      """;

  @TempDir Path directory;

  private static JsonNode json(int status, String command) {
    return JsonMapper.shared().readTree(MainTest.tern(status, command + " --json", SPECS).out());
  }

  /// Runs a command in a JVM of its own, and returns its standard output and error.
  private String withOption(String option, int status, String command) throws Exception {
    var words = List.of(command.replace("TMP", SPECS.toString()).split(" "));
    var options = List.of(option, "-XX:TieredStopAtLevel=1", "-Dstdout.encoding=UTF-8");
    var process = TernProcess.start(directory, options, words);
    var text =
        new String(process.getInputStream().readAllBytes(), UTF_8)
            + new String(process.getErrorStream().readAllBytes(), UTF_8);
    assertEquals(status, process.waitFor(), text);
    return text;
  }

  private static Map<String, String> parts(JsonNode result) {
    var parts = new LinkedHashMap<String, String>();
    for (var it : result.path("violations")) {
      parts.put(it.path("property").asString(), it.path("failingPart").asString(""));
    }
    return parts;
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest
  @CsvSource({
    "explore TMP/Stake.tla, Funded, Stake.tla:12",
    "explore TMP/Pay.tla --time 5s, Covered, Pay.tla:9",
    "fuzz TMP/Pay.tla --events 10, Covered, Pay.tla:9"
  })
  void aFailingPartListsNoLazyFunction(String command, String invariant, String place) {
    assertHas(place + "  \\E", parts(json(1, command)).getOrDefault(invariant, ""));
  }

  @Test
  void eachNameHasItsValueInThePart() {
    assertEquals(
        Map.of(
            "LeaderIsNewest",
            "Votes.tla:9  term[m] >= term[n]  is false for m = 3, n = 1, where term[m] = 2, term[n] = 3",
            "TermsAreLow",
            "Votes.tla:14  term[n] < 3  is false for n = 1, where term[n] = 3",
            "TermsAreClose",
            "Votes.tla:17  term[b] - term[a] < 2  is false for a = 2, b = 1, where term[b] - term[a] = 2, term[b] = 3, term[a] = 1",
            "FiveIsQueued",
            "Lists.tla:3  \\E i \\in DOMAIN s : s[i] = e  is false for s = <<7, 8, 9>>, e = 5"),
        parts(json(1, "explore TMP/Votes.tla")));
  }

  @Test
  void aLongFormulaOrValueIsLeftOut() {
    assertEquals(
        Map.of(
            "SameLogs",
            "Store.tla:10  log[a] = log[b]  is false for a = 2, b = 1",
            "Consistent",
            "Store.tla:12  the part that begins here fails where mode = \"serving\", Node = 1..2, log[1][1].term = 1",
            "NoStaleLock",
            "Store.tla:20  ~(t <= now)  is false for now = 5, t = 4 in locks[key], key = \"table\""),
        parts(json(1, "explore TMP/Store.tla")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore TMP/Till.tla", "fuzz TMP/Till.tla --events 100", "validate"})
  void anAssertViolatesOnlyItsInvariant(String command) throws IOException {
    var log =
        Files.writeString(directory.resolve("log.ndjson"), "{\"action\":\"Next\"}\n".repeat(3));
    var result = json(1, command.replace("validate", "validate " + log + " --spec TMP/Till.tla"));
    assertEquals(
        Map.of("Solvent", "Till.tla:7  an Assert fails: \"the till is overdrawn\""), parts(result));
    if (!command.equals("validate")) {
      assertEquals(3, result.at("/violations/0/steps").asInt());
    }
    for (var it : result.path("properties")) {
      assertTrue(it.path("decided").asBoolean(), it.toString());
      assertEquals(it.path("name").asString().equals("TypeOK"), it.path("holds").asBoolean());
    }
  }

  /// The search for the failing part of `Hangs` does not end.
  @ParameterizedTest
  @ValueSource(strings = {"explore TMP/Chain.tla", "fuzz TMP/Chain.tla --events 200"})
  void aFailingPartThatHangsLosesOnlyTheLaterParts(String command) throws Exception {
    var text = withOption("-Dtern.patience=2000", 1, command + " --threads 1");
    List.of("✗ Hangs", "✗ Local", "✗ Late", "3 viol").forEach(it -> assertHas(it, text));
    assertFalse(text.contains("Chain.tla:"), text);
  }

  /// An interrupt therefore loses no violation, however long a failing part takes.
  @ParameterizedTest
  @ValueSource(strings = {"explore TMP/Chain.tla", "fuzz TMP/Chain.tla --events 200"})
  void everyTraceIsPrintedBeforeAnyFailingPartIsSought(String command) throws Exception {
    var words = List.of(command.replace("TMP", SPECS.toString()).split(" "));
    var options =
        List.of("-Dtern.patience=600000", "-XX:TieredStopAtLevel=1", "-Dstdout.encoding=UTF-8");
    var process = TernProcess.start(directory, options, words);
    try {
      assertTrue(process.inputReader(UTF_8).lines().anyMatch(it -> it.startsWith("✗ Late")));
      process.toHandle().destroy();
      assertEquals(2, process.waitFor());
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void theTlcOfTheSearchFindsTheFailingPart() {
    var result = json(1, "explore TMP/Chain.tla --config TMP/Local.cfg");
    assertHas("Chain.tla:35  x < TLCGet(0)  is false", parts(result).getOrDefault("Local", ""));
  }

  @Test
  void theAdviceAtALimitLeavesTlcToACounterexample() throws Exception {
    var command = "explore TMP/Mesh.tla --threads 1 --max-states 8";
    assertHas(
        "Rising does not hold after 2 steps",
        withOption("-Dtern.tlc.options=-Xmx400m", 1, command));
  }

  @Test
  void costlyInitialStatesLeaveHalfOfTheTimeToWalks() {
    var result = json(1, "fuzz TMP/Ring.tla --threads 1 --random-seed 1 --until first --time 10s");
    assertEquals("Few", result.at("/violations/0/property").asString());
    assertHas("initial states were not checked", result.path("warnings").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Shelves", "Undefined"})
  void anErrorInAWalkHidesNoViolationOfAnInitialState(String config) {
    var options = " --threads 1 --random-seed 1 --events 1000";
    var result = json(1, "fuzz TMP/Shelves.tla --config TMP/" + config + ".cfg" + options);
    assertEquals("Usual", result.at("/violations/0/property").asString());
    assertHas("the run has ended with an error", result.toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPageThatHangsOrThrowsLosesNoTrace(boolean hangs) throws Exception {
    Files.writeString(directory.resolve("Fragile.java"), FRAGILE);
    var command = "fuzz Fragile.java --events 2000 --threads 1 --output out --set hangs=" + hangs;
    assertHas("skipping out/Fragile-Early.html", withOption("-Dtern.patience=500", 1, command));
    assertTrue(Files.exists(directory.resolve("out/Fragile-Early.ndjson")));
    assertTrue(Files.exists(directory.resolve("out/Fragile-Late.ndjson")));
  }

  /// Tern probes the part behind the false guard, to warn if that part is never true either.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "\\A a, b, c \\in 1..10000 : a + b + c > r",
        "Len([a \\in 1..900 |-> [b \\in 1..900 |-> [c \\in 1..900 |-> r]]]) > 0"
      })
  void aCostlyConditionThatNeverArisesLeavesTheVerdictOfAnOwnInvariant(String costly)
      throws Exception {
    Files.writeString(
        directory.resolve("Mine.tla"),
        """
        ---- MODULE Mine ----
        EXTENDS Liveness
        Guarded == \\A r \\in {0, 1} : ~(mds[r].lastTid < 0 /\\ %s)
        ====
        """
            .formatted(costly));
    Files.writeString(
        directory.resolve("Mine.cfg"),
        "SPECIFICATION Spec CONSTANTS Shape = \"one\" MaxExports = 1 INVARIANT Guarded");
    var text = withOption("-Dtern.tlc.options=-Xmx100m", 0, "explore Mine.cfg --protocol sound");
    assertHas("Guarded holds in every state.", text);
    assertHas("Mine.tla:3:32: a part of Guarded is vacuous", text);
  }
}
