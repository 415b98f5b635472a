package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests what the commands say if a spec's invariant is false, or TLC cannot evaluate or read it.
@Tag("exhaustive")
final class ExplainedFailureTest {
  private static final String SPEC =
      """
      ---- MODULE Bank ----
      EXTENDS Integers, Sequences, TLC
      CONSTANTS Low, Plan, Range
      VARIABLES bal, day
      Init == bal = [x \\in {"a", "b"} |-> 1] /\\ day = 0
      Pay == day < 3 /\\ bal' = [bal EXCEPT !["b"] = @ - 1] /\\ day' = day + 1
      TypeOK == /\\ day \\in Nat
                /\\ \\A x \\in DOMAIN bal : bal[x] \\in 0..6
      Forget == day = 1 /\\ day' = 0
      Forgetful == Pay \\/ Forget
      AtOnce == day' = 1
      Planned == Low = -2 /\\ Plan[2] = <<Low>> /\\ Plan[1] # "x" /\\ Range = {-1, 0}
      Odd == day % 2 = 1 /\\ day' = day + 1
      Amounts == IF day % 2 = 1 THEN 1..3 ELSE Assert(FALSE, "an even day")
      Guarded == \\/ Odd /\\ \\E n \\in Amounts : bal' = [bal EXCEPT !["a"] = (7 * @ + n) % 1009]
                 \\/ day % 2 = 0 /\\ day' = day + 1 /\\ UNCHANGED bal
      Huge == \\/ Odd /\\ \\E s \\in SUBSET (1..(IF day % 2 = 1 THEN 2 ELSE 30)) : bal' = bal
              \\/ day % 2 = 0 /\\ day' = day + 1 /\\ UNCHANGED bal
      Ends == <>(day = 3)
      ====
      """;

  private static final String PART =
      "Bank.tla:8  bal[x] \\in 0..6  is false for x = \"b\" in DOMAIN bal, where bal[x] = -1";

  @TempDir Path directory;

  private MainTest.Outcome tern(int status, String entries, String command) throws IOException {
    var constants = entries.contains("CONSTANT") ? "" : " CONSTANTS Low = 0 Plan = 0 Range = 0";
    Files.writeString(directory.resolve("Bank.tla"), SPEC);
    Files.writeString(
        directory.resolve("Bank.cfg"), "INIT Init CHECK_DEADLOCK FALSE " + entries + constants);
    return MainTest.tern(status, command, directory);
  }

  private static JsonNode json(MainTest.Outcome outcome) {
    return JsonMapper.shared().readTree(outcome.out());
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void theResultsComeLastWithTheFailingPart() throws IOException {
    var out = tern(1, "NEXT Pay INVARIANT TypeOK", "explore TMP/Bank.tla").out();
    assertHas("\n✗ TypeOK does not hold after 2 steps\n\n", out);
    var violation = ": 1 violated\n  ✗ TypeOK does not hold after 2 steps\n    " + PART;
    assertTrue(out.endsWith(violation + "\n"), out);
    var stopped = tern(1, "NEXT Pay INVARIANT TypeOK", "explore TMP/Bank.tla --until first").out();
    assertTrue(stopped.matches("(?s).*Stopped by.*") && stopped.endsWith(PART + "\n"), stopped);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "explore TMP/Bank.tla",
        "fuzz TMP/Bank.tla --until first",
        "validate TMP/log.ndjson --spec TMP/Bank.tla"
      })
  void theJsonHasTheFailingPart(String command) throws IOException {
    Files.writeString(directory.resolve("log.ndjson"), "{\"action\":\"Pay\"}\n".repeat(3));
    var result = json(tern(1, "NEXT Pay INVARIANT TypeOK", command + " --json"));
    assertEquals(PART, result.at("/violations/0/failingPart").asString());
  }

  @Test
  void theTerminalGetsTheVerdictIfTheTraceGoesToAFile() throws IOException {
    var config = "NEXT Pay INVARIANT TypeOK";
    var written = tern(1, config, "explore TMP/Bank.tla --format ndjson --output TMP/t.ndjson");
    assertHas("4 states, 3 steps, depth 4: 1 violated\n  ✗ TypeOK", written.err());
    assertHas(PART, tern(0, config, "explain TMP/t.ndjson").out());
  }

  @Test
  void anOwnInvariantOfCephsModelHasItsFailingPart() throws IOException {
    var module =
        "---- MODULE Mine ----\nEXTENDS Liveness\nMineInv == \\A r \\in {0, 1} : DOMAIN mds[r].exports = {}\n====";
    Files.writeString(directory.resolve("Mine.tla"), module);
    Files.writeString(
        directory.resolve("Mine.cfg"),
        "SPECIFICATION Spec CONSTANTS Shape = \"one\" MaxExports = 1 INVARIANT MineInv");
    var part =
        "Mine.tla:3  DOMAIN mds[r].exports = {}  is false for r = 0, where DOMAIN mds[r].exports = {\"/a\"}";
    assertHas(part, MainTest.tern(1, "explore TMP/Mine.cfg", directory).out());
    var fuzzed =
        MainTest.tern(
            1, "fuzz TMP/Mine.cfg --until first --random-seed 1 --log TMP/log.ndjson", directory);
    assertHas(part, fuzzed.out());
    assertHas("Mine.tla:3  DOMAIN", MainTest.tern(1, "validate TMP/log.ndjson", directory).out());
  }

  @ParameterizedTest
  @CsvSource({"explore, Forgetful, 1 step", "fuzz, Forgetful, 1 step", "fuzz, AtOnce, 0 steps"})
  void anErrorHasItsDiagram(String command, String next, String steps) throws IOException {
    var outcome = tern(2, "NEXT " + next, command + " TMP/Bank.tla");
    assertHas(
        "• day = " + steps.charAt(0) + "\n✗ TLC cannot evaluate the spec after " + steps,
        outcome.out());
    assertHas("assigns no value to: bal", outcome.err());
  }

  @Test
  void aSearchThatEndsInAnErrorNamesItsUndecidedProperty() throws IOException {
    var outcome = tern(2, "NEXT Forgetful PROPERTY Ends", "explore TMP/Bank.tla --json");
    assertEquals("Ends", json(outcome).at("/notChecked/0").asString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Guarded", "Huge"})
  void aChoiceBehindAnActionsGuardIsNotEvaluated(String next) throws IOException {
    var out = tern(0, "NEXT " + next, "fuzz TMP/Bank.tla --events 3000 --random-seed 1").out();
    assertHas("Nothing found", out);
  }

  @Test
  void theTraceOfAnErrorIsWritten() throws IOException {
    tern(2, "NEXT Forgetful", "explore TMP/Bank.tla --format ndjson --output TMP/t.ndjson");
    assertHas("\"action\":\"Pay\"", Files.readString(directory.resolve("t.ndjson")));
    tern(2, "NEXT Forgetful", "fuzz TMP/Bank.tla --output TMP/out");
    assertHas("\"action\":\"Pay\"", Files.readString(directory.resolve("out/Bank-error.ndjson")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore", "fuzz"})
  void aViolationBesideAnErrorIsReportedToo(String command) throws IOException {
    var outcome = tern(1, "NEXT Forgetful INVARIANT TypeOK", command + " TMP/Bank.tla --json");
    assertEquals(2, json(outcome).at("/violations/0/steps").asInt());
    assertHas("Forget assigns no value to: bal", outcome.out());
  }

  @Test
  void aConstantMayBeNegativeASequenceOrAnInterval() throws IOException {
    var config =
        "NEXT Pay INVARIANT Planned PROPERTY Planned CONSTANTS Low = %s\nPlan = <<m, <<Low>>>> Range = %s";
    var inFile = tern(0, config.formatted("-2", "-1..0"), "explore TMP/Bank.tla").out();
    assertHas("Bank.cfg:2: TLC itself cannot read the value of Range", inFile);
    assertHas("Planned hold", inFile);
    var set =
        tern(0, config.formatted(0, 0), "explore TMP/Bank.tla --set Low=-2 --set Range=-1..0");
    assertFalse(set.out().contains("value of Range"), set.out());
    var refused = tern(2, config.formatted("1 + 1", 0), "explore TMP/Bank.tla").err();
    assertHas("Bank.cfg:1: cannot read the value of Low: define an operator", refused);
  }

  @Test
  void anAlgorithmWithoutItsTranslationGetsTheCommand() throws IOException {
    var module = "---- MODULE Raw ----\n(* --algorithm Raw\nbegin A: skip; end algorithm; *)\n====";
    Files.writeString(directory.resolve("Raw.tla"), module);
    Files.writeString(directory.resolve("Raw.cfg"), "SPECIFICATION Spec");
    var error = MainTest.tern(2, "explore TMP/Raw.tla", directory).err();
    assertTrue(
        error.matches("(?s).*no translation.*java -cp .* pcal.trans -nocfg .*Raw.tla\n"), error);
  }
}
