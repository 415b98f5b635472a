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

/// Tests the walks that `tern fuzz FILE.tla` takes on the evaluator. In a run of up to 20,000
/// steps, they take the first half.
final class FuzzSpecTest {
  private static final String SPEC =
      """
      ---- MODULE Work ----
      EXTENDS Naturals, FiniteSets, TLC
      VARIABLES done, spent
      Init == done = 0 /\\ spent = 0
      Anywhere == done \\in 0..1 /\\ spent = 0
      Work == done' = done + 1 /\\ UNCHANGED spent
      Spend(n) == spent < 2000 /\\ spent' = spent + 1000 /\\ UNCHANGED done
      Next == (spent < 2000 /\\ Work) \\/ \\E n \\in 1..100 : Spend(n)
      Slowly == Cardinality({n \\in 1..50000 : n > done}) > 0 /\\ Work
      Randomly == done' = done + 1 /\\ spent' = RandomElement(1..1000)
      Mistaken == Assert(done > 0 \\/ spent = 0, "early") /\\ (done = 9 => <<>>[1]) /\\ Next
      Idle == done < 8
      StaysIdle == Idle'
      Checked(n) == Assert(done # 2 \\/ n # 77, "rare") /\\ Work
      Rarely == \\E n \\in 1..300 : Checked(n)
      Thrifty == spent = 0
      Modest == spent < 950
      Apply(F(_)) == F(1..(1000 + done))
      Indirectly == done' = done + 1 /\\ spent' = Apply(RandomElement)
      CountFromZero == Init /\\ TLCSet(0, 0)
      Counted == TLCSet(0, TLCGet(0) + 1) /\\ Assert(TLCGet(0) < 20000, "evaluated too often")
      Circle == Counted /\\ done' = (done + 1) % 50 /\\ UNCHANGED spent
      Many == done \\in 0..49 /\\ spent \\in 0..49
      Solvent == done # 49 \\/ spent # 0
      Grow == done' = done + 100 /\\ UNCHANGED spent
      Bounded == done < 400 \\/ spent < 45
      Retry == done' = (IF RandomElement(1..2) = 1 THEN done + 1 ELSE 0) /\\ spent' = 1 - spent
      ====
      """;

  @TempDir Path directory;

  private MainTest.Outcome fuzz(int status, String config, String options) throws IOException {
    Files.writeString(directory.resolve("Work.tla"), SPEC);
    Files.writeString(
        directory.resolve("Work.cfg"),
        config.contains("CHECK_DEADLOCK") ? config : config + " CHECK_DEADLOCK FALSE");
    return MainTest.tern(status, "fuzz TMP/Work.tla --random-seed 1 " + options, directory);
  }

  private JsonNode json(int status, String config, String options) throws IOException {
    return JsonMapper.shared().readTree(fuzz(status, config, options + " --json").out());
  }

  @Test
  void anActionWithManyArgumentsDoesNotCrowdOutAnother() throws IOException {
    var found = json(1, "INIT Init NEXT Next INVARIANT Idle", "--events 2000 --until first");
    assertEquals(8, found.at("/violations/0/steps").asInt());
    assertTrue(found.at("/violations/0/event").asInt() < 1000, found.toString());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({
    "NEXT Work INVARIANT Idle CONSTRAINT Idle, Idle",
    "NEXT Work INVARIANT Idle ACTION_CONSTRAINT StaysIdle, Idle",
    "NEXT Next CHECK_DEADLOCK TRUE, NoDeadlock"
  })
  void deadlocksAndStatesThatAreCutOffAreChecked(String entries, String property)
      throws IOException {
    var found = json(1, "INIT Init " + entries, "--events 2000 --until first");
    assertEquals(property, found.at("/violations/0/property").asString());
    assertTrue(found.at("/violations/0/event").asInt() < 1000, found.toString());
  }

  @Test
  @Tag("exhaustive")
  void theChoiceOfAnInitialStateCountsTowardsTheLengthOfAWalk() throws IOException {
    var config = "INIT Anywhere NEXT Work INVARIANT Idle";
    var passed = json(0, config, "--events 400 --steps 7");
    assertEquals(400, passed.path("events").asInt());
    assertTrue(passed.path("walks").asInt() - passed.path("walksCutOff").asInt() <= 2);
    assertTrue(json(1, config, "--events 400 --steps 8").at("/violations/0/event").asInt() < 200);
  }

  @Test
  @Tag("exhaustive")
  void theTimeLimitEndsAWalkWhichIsThenLogged() throws IOException {
    var passed = json(0, "INIT Init NEXT Slowly", "--time 1s --steps 100000 --log TMP/walk.ndjson");
    assertEquals(1, passed.path("walks").asInt());
    int steps = passed.path("events").asInt() - 1;
    assertTrue(steps > 0 && steps < 2000, passed.toString());
    var lines = Files.readAllLines(directory.resolve("walk.ndjson"));
    assertEquals(steps, lines.stream().filter(it -> it.contains("\"action\":\"Slowly\"")).count());
  }

  @Test
  @Tag("exhaustive")
  void aRandomSeedRepeatsARunWithSeveralThreads() throws IOException {
    var config = "INIT Anywhere NEXT Next INVARIANTS Idle Thrifty";
    var options = "--events 6000 --threads 3";
    assertEquals(json(1, config, options), json(1, config, options));
  }

  @Test
  @Tag("exhaustive")
  void aPredicateIsTestedFromTheFirstStep() throws IOException {
    var found = json(1, "INIT Init NEXT Work", "'done = 5' --events 2000");
    assertEquals(5, found.at("/violations/0/event").asInt());
  }

  @Test
  @Tag("exhaustive")
  void ordinaryWalksTakeOverIfAWalkCannotBeReplayed() throws IOException {
    var found =
        json(1, "INIT Init NEXT Randomly INVARIANT Idle", "--events 2000 --steps 20 --until first");
    assertTrue(found.at("/violations/0/event").asInt() < 100, found.toString());
  }

  @Test
  @Tag("exhaustive")
  void validateAcceptsTheLogOfAWalkButNotAnotherArgument() throws IOException {
    fuzz(0, "INIT Init NEXT Next", "--events 200 --log TMP/walk.ndjson");
    var command = "validate TMP/walk.ndjson --spec TMP/Work.tla";
    MainTest.tern(0, command, directory);
    var log = directory.resolve("walk.ndjson");
    Files.writeString(log, Files.readString(log).replaceFirst("\"n\":\\d+", "\"n\":101"));
    var rejected = MainTest.tern(1, command, directory);
    assertTrue(rejected.out().contains("Spend(101) is not enabled"), rejected.toString());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @ValueSource(strings = {"Randomly", "Indirectly"})
  void aViolationWithRandomElementsIsSavedAndReplays(String next) throws IOException {
    var config = "INIT Init INVARIANT Modest NEXT " + next;
    fuzz(1, config, "--events 5000 --output TMP/out --log TMP/walk.ndjson");
    var explained = MainTest.tern(0, "explain TMP/out/Work-Modest.ndjson", directory);
    assertTrue(explained.out().contains("Modest does not hold"), explained.toString());
    var explored = MainTest.tern(1, "explore TMP/Work.tla --until first", directory);
    assertTrue(explored.out().contains("Modest does not hold"), explored.toString());
    assertTrue(explored.out().contains("only some results of RandomElement"), explored.toString());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @ValueSource(strings = {"--events 1", "--events 100 --scheduler uniform"})
  void everyInitialStateIsChecked(String options) throws IOException {
    var found = json(1, "INIT Many NEXT Grow INVARIANT Solvent", options);
    assertEquals("Solvent", found.at("/violations/0/property").asString());
    assertEquals(0, found.at("/violations/0/steps").asInt(-1));
  }

  @Test
  @Tag("exhaustive")
  void aViolationFromManyInitialStatesIsNamedAndThenDrawn() throws IOException {
    var outcome = fuzz(1, "INIT Many NEXT Grow INVARIANT Bounded", "--until first");
    assertTrue(outcome.err().startsWith("Met Bounded after "), outcome.toString());
    assertTrue(outcome.out().contains("Initial state:"), outcome.toString());
  }

  @Test
  @Tag("exhaustive")
  void aViolationThatNoReplayRepeatsIsNamed() throws IOException {
    var found = json(1, "INIT Init NEXT Retry INVARIANT Idle", "--events 5000 --threads 1");
    assertEquals("Idle", found.at("/violations/0/property").asString());
    assertFalse(found.at("/violations/0/repeatable").asBoolean(true), found.toString());
    assertTrue(found.at("/violations/0/lastState").asString().contains("done |-> 8"));
  }

  @Test
  @Tag("exhaustive")
  void noWalkLeavesAStateInWhichAnAssertIsFalse() throws IOException {
    var found = json(1, "INIT Init NEXT Rarely", "--events 200 --until first");
    assertTrue(found.at("/violations/0/event").asInt() <= 3, found.toString());
  }

  @Test
  @Tag("exhaustive")
  void aWalkThatAnActionConstraintEndsIsNotCutOff() throws IOException {
    var config = "INIT Init NEXT Work ACTION_CONSTRAINT StaysIdle";
    assertEquals(0, json(0, config, "--events 200 --steps 7").path("walksCutOff").asInt(-1));
  }

  @Test
  @Tag("exhaustive")
  void aFalseAssertDoesNotHideAnErrorOfEvaluation() throws IOException {
    var outcome = fuzz(1, "INIT Init NEXT Mistaken", "--events 4000");
    assertTrue(
        outcome.out().matches("(?s).*early.*an error: Work.tla:11:.*, after .*"),
        outcome.toString());
  }

  @Test
  @Tag("exhaustive")
  void aCorpusKeepsViolationsAndNovelStates() throws IOException {
    var config = "INIT Init NEXT Next INVARIANT Idle";
    assertTrue(json(1, config, "--events 2000 --corpus TMP/corpus").path("corpus").asInt() > 0);
    var resumed = json(1, config, "--events 1 --corpus TMP/corpus");
    assertEquals(0, resumed.at("/violations/0/event").asInt(-1));
    assertTrue(resumed.path("corpus").asInt() > 0);
  }

  @Test
  @Tag("exhaustive")
  void theStepsOfASmallModelAreEvaluatedOnlyAtFirst() throws IOException {
    var passed = json(0, "INIT CountFromZero NEXT Circle", "--events 100000 --threads 1");
    assertEquals(100_000, passed.path("events").asInt());
  }
}
