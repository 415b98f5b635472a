package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// Tests the commands on traces that TLC, Apalache and Quint write for other specs.
final class ForeignTraceTest {
  private static final String MODEL = " --model " + Counter.class.getName();
  private static final String QUINT =
      """
      {"vars":["n"],"states":[
      {"n":0,"mbt::actionTaken":"init","mbt::nondetPicks":{}},
      {"n":2,"mbt::actionTaken":"Add","mbt::nondetPicks":{
        "r":{"tag":"Some","value":{"#bigint":"2"}},
        "unused":{"tag":"None","value":{"#tup":[]}},
        "who":{"tag":"Some","value":"Ann"}}}]}
      """;

  @TempDir private Path directory = Path.of("");

  public record Counter() implements StateMachine<Counter.State, Counter.Add> {
    public record State(long n) {}

    public record Add(int r) {}

    @Override
    public State initial() {
      return new State(0);
    }

    @Override
    public List<Step<State, Add>> steps(State now) {
      return List.of(
          new Step<>(new Add(1), new State(now.n + 1)),
          new Step<>(new Add(2), new State(now.n + 2)));
    }
  }

  private String run(int status, String command, String trace) throws IOException {
    Files.writeString(directory.resolve("t"), trace);
    var outcome = MainTest.tern(status, command, directory);
    return outcome.out() + outcome.err();
  }

  @Test
  void aLassoOfTlcIsShownWithItsActionsChangesAndVerdict() throws IOException {
    var trace =
        """
        Error: Temporal properties were violated.
        State 1: <Initial predicate>
        /\\ seen = {}
        /\\ at = [n |-> 0]

        State 2: <See(7) line 5, col 1 to line 5, col 9 of module M>
        /\\ seen = {7}
        /\\ at = [n |-> 0]

        State 3: <Up line 6, col 1 to line 6, col 9 of module M>
        /\\ seen = {7}
        /\\ at = [n |-> 1]

        Back to state 2: <Down line 7, col 1 to line 7, col 9 of module M>
        """;
    var expected =
        """
             Initial state:
             • at = [n |-> 0]
             • seen = {}
          1  See(7)
             • seen gains 7
             ∞ these steps repeat forever:
          2  Up
             • at.n: 0 → 1
          3  Down
             • at.n: 1 → 0
             Final state:
             • at = [n |-> 0]
             • seen = {7}
        ✗ TLC reports: Temporal properties were violated
        """;
    assertEquals(expected, run(0, "explain TMP/t", trace));
    assertEquals(expected, run(0, "explain TMP/t", "\uFEFF" + trace.replace("\n", "\r\n")));
    assertTrue(run(0, "explain TMP/t --format mermaid", trace).contains("loop forever"));
  }

  @Test
  void aLassoOfApalacheIsShownWithoutItsAuxiliaryVariables() throws IOException {
    var trace =
        """
        {"states":[
        {"__InLoop":false,"__saved_x":0,"x":{"#unserializable":"Nat"}},
        {"__InLoop":false,"__saved_x":0,"x":1},
        {"__InLoop":true,"__saved_x":1,"x":{"#bigint":"1700000000000"}},
        {"__InLoop":true,"__saved_x":1,"x":1}]}
        """;
    assertEquals(
        """
             Initial state:
             • x = "Nat"
          1  (unnamed step)
             • x: "Nat" → 1
             ∞ these steps repeat forever:
          2  (unnamed step)
             • x: 1 → 1700000000000
          3  (unnamed step)
             • x: 1700000000000 → 1
             Final state:
             • x = 1
        """,
        run(0, "explain TMP/t", trace));
  }

  @Test
  void theActionsOfQuintAreShownAndReplayedWithTheirParameters() throws IOException {
    var older =
        QUINT
            .replace("mbt::actionTaken", "action_taken")
            .replace("mbt::nondetPicks", "nondet_picks");
    for (var trace : List.of(QUINT, older)) {
      assertTrue(
          run(0, "explain TMP/t", trace)
              .contains("Add(r=2, who=Ann)\n     • n: 0 → 2\n     Final"));
    }
    assertTrue(run(0, "replay TMP/t" + MODEL, QUINT).contains("1 step, all allowed"));
    var wrong = QUINT.replace("\"n\":2", "\"n\":1");
    assertTrue(run(1, "replay TMP/t" + MODEL, wrong).contains("Add(2) leads to a different state"));
  }

  @Test
  void aParameterOfAClassIsNotWrittenAsARankButIsStillReadAsOne() throws IOException {
    var itf = run(0, "explain TMP/t --format itf" + MODEL, QUINT);
    assertTrue(itf.contains("\"Add(2)\""), itf);
    run(0, "replay TMP/t", itf);
    run(0, "replay TMP/t", itf.replace("Add(2)", "Add(r2)"));
    run(1, "replay TMP/t", itf.replace("Add(2)", "Add(r1)"));
  }

  @Test
  void anOptionThatNeedsTheModelIsRefused() throws IOException {
    for (var option : List.of("--format ndjson", "--format itf", "--format shiviz", "--reduce")) {
      assertEquals(
          "tern: "
              + option
              + " needs the trace's model, which the file does not name; add --model MODEL\n",
          run(2, "explain TMP/t " + option, QUINT));
    }
  }

  /// Comparing each visit of a state with all earlier ones would outlast the test's time limit.
  @Test
  @Tag("exhaustive")
  void aLongTraceBetweenTwoStatesIsExplained() throws IOException {
    var trace = "{\"states\":[" + "{\"x\":0},{\"x\":1},".repeat(40_000) + "{\"x\":0}]}";
    assertTrue(run(0, "explain TMP/t", trace).contains("80000"));
  }

  @Test
  void theFileOfAFailedTestIsLeftToPageAndServe() throws IOException {
    assertTrue(
        run(2, "explain TMP/t", "{\"ternPage\":1,\"graph\":{}}")
            .endsWith("has the page of a failed test; open it with tern page or tern serve\n"));
  }
}
