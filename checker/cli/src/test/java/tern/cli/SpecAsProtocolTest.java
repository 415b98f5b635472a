package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.user.SpecBinding;
import tern.engine.serve.ServedGraph;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Tests the commands that take a TLA+ spec without a Java class.
final class SpecAsProtocolTest {
  private static final String SPEC =
      """
      ---- MODULE Sum ----
      EXTENDS Naturals, TLC
      CONSTANT Most
      VARIABLE x
      Init == x = 0
      Add(n) == x' = x + n
      Grow == \\E n \\in {m \\in {1, 2} : x + m < 9} : Add(n)
      Next == Grow
      Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
      Small == x <= Most
      Slowly == x' = x + 1
      Ends == <>(x = 8)
      Twice == 2 * x
      Broken == x < 3 \\/ <<1>>[x] = 1
      Asserting == Assert(x < 3, "too large") /\\ Next
      Stays == [](x < 7)
      Returns == []<>(x = 0)
      Obvious == <>TRUE
      Unsupported == <><<x' > x>>_x
      NoSet == \\A i \\in Most : <>(x = i)
      Zero == \\A i \\in 1..(Most \\div 0) : <>(x = i)
      BadSet == \\A i \\in {1 + "a"} : <>(x = i)
      Reaches(n) == <>(x = n)
      BadArgument == \\forall i \\in 1..2 : Reaches(<<1>>[i])
      Refused == []<>Assert(x < 2, "does not support 2")
      Endless == \\A i \\in Nat : Reaches(i)
      Unreadable == <>(<<1>>[x] = 2)
      Restart == IF x > 1 THEN Add(0 - x) ELSE Add(1)
      Cycle == Init /\\ [][Restart]_x /\\ WF_x(Restart)
      Costly == <>((\\A a, b, c \\in 1..3000 : a + b + c + x > 0) /\\ x = 9)
      Count == x' = x + 1
      Shallow == TLCGet("level") < 6
      ASSUME TLCSet(1, 0)
      ====
      """;

  private final Path directory;
  private final String spec;

  SpecAsProtocolTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.spec = Files.writeString(directory.resolve("Sum.tla"), SPEC).toString();
    configure("SPECIFICATION Spec");
  }

  private void configure(String entries) throws IOException {
    Files.writeString(directory.resolve("Sum.cfg"), "CONSTANT Most = 3\n" + entries);
  }

  private static void assertPrints(int status, String pattern, String... words) {
    var outcome = MainTest.tern(words);
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue(
        (outcome.out() + outcome.err()).matches("(?s).*" + pattern + ".*"), outcome.toString());
    var children = ProcessHandle.current().children().map(it -> it.info().commandLine().orElse(""));
    assertEquals(0, children.filter(it -> it.contains("Sum")).count());
  }

  @Test
  @Tag("exhaustive")
  void anInvariantIsCheckedInAStateThatAConstraintCutsOff() throws IOException {
    configure("SPECIFICATION Spec CONSTRAINT Small INVARIANT Small PROPERTY Ends VIEW Twice");
    assertPrints(
        1,
        "Small does not hold after 3 steps.*\n5 states.*left out: VIEW Twice\n",
        "explore",
        spec,
        "--set",
        "Most=4");
  }

  @Test
  @Tag("exhaustive")
  void eachPropertyIsCheckedBesideADeadlock() throws IOException {
    configure("SPECIFICATION Spec PROPERTIES Ends Stays Returns");
    assertPrints(
        1,
        ": 3 violated\n  ✗ NoDeadlock does not.*✗ Stays does not hold after 4 steps.*✗ Returns does not hold",
        "explore",
        spec);
  }

  @Test
  @Tag("exhaustive")
  void aCounterexampleWithALoopIsSavedAndReplayed() throws IOException {
    configure("SPECIFICATION Cycle PROPERTY Ends");
    var trace = directory.resolve("loop.ndjson").toString();
    assertPrints(1, "", "explore", spec, "--format", "ndjson", "--output", trace);
    assertTrue(Files.readString(Path.of(trace)).matches("(?s).*\"repeated\":3.*Restart.*"));
    assertPrints(0, "all allowed", "replay", trace);
  }

  @Test
  @Tag("exhaustive")
  void aPropertyThatTlcCannotDecideIsADoubtAndHidesNoOther() throws IOException {
    configure("SPECIFICATION Spec PROPERTIES Obvious Unsupported Ends CHECK_DEADLOCK FALSE");
    assertPrints(
        2,
        "TLC cannot check PROPERTY Unsupported.*Obvious and Ends hold; not decided: Unsupported",
        "explore",
        spec);
  }

  @Test
  @Tag("exhaustive")
  void aPropertyThatALimitLeavesUndecidedIsNoPass() throws IOException {
    configure("SPECIFICATION Spec PROPERTY Costly CHECK_DEADLOCK FALSE");
    assertPrints(
        2,
        "not decided: Costly.*tern: TLC's check of PROPERTY Costly is incomplete: a limit was reached",
        "explore",
        spec,
        "--time",
        "3s");
    configure("SPECIFICATION Spec INVARIANT Small PROPERTY Costly CHECK_DEADLOCK FALSE");
    assertPrints(1, "Small does not hold", "explore", spec, "--time", "3s");
  }

  @Test
  @Tag("exhaustive")
  void aPropertyWithAMistakeIsAnError() throws IOException {
    for (var name : List.of("Unreadable", "BadSet", "NoSet", "Zero", "BadArgument", "Refused")) {
      configure("SPECIFICATION Spec PROPERTY " + name + " CHECK_DEADLOCK FALSE");
      assertPrints(2, "TLC cannot evaluate PROPERTY " + name, "explore", spec);
    }
    configure("SPECIFICATION Spec PROPERTY Endless CHECK_DEADLOCK FALSE");
    assertPrints(2, "TLC cannot check PROPERTY Endless", "explore", spec);
  }

  @Test
  @Tag("exhaustive")
  void aViolatedPropertyOfAnEndlessSpecStopsTheSearchWithUntilFirst() throws IOException {
    configure("INIT Init NEXT Count PROPERTY Stays");
    assertPrints(
        1,
        "✗ Stays does not hold after 7 steps.*Stopped by --until first",
        "explore",
        spec,
        "--until",
        "first");
  }

  @Test
  @Tag("exhaustive")
  void whatTheBundledTlcCannotDoIsRefusedWithARemedy() throws IOException {
    configure("INIT Init NEXT Count CONSTRAINT Shallow");
    assertPrints(2, "TLCGet\\(level\\).*bound a variable instead", "explore", spec);
    Files.writeString(Path.of(spec), SPEC.replace("Twice ==", "Twice ≜"));
    assertPrints(2, "Sum.tla:13:7: this TLC cannot read the character ≜.*--tlc", "explore", spec);
  }

  @Test
  void aMisspeltKeywordAfterSymmetryOrViewIsRefused() throws IOException {
    for (var keyword : List.of("SYMMETRY", "VIEW")) {
      configure("SPECIFICATION Spec " + keyword + " Twice INVARIENT Small");
      assertPrints(2, "not INVARIENT, did you mean INVARIANT", "explore", spec);
    }
  }

  @Test
  @Tag("exhaustive")
  void filesThatNameAStepAfterItsHelperStillWork() throws IOException {
    configure("SPECIFICATION Cycle INVARIANT Small");
    var trace =
        Files.writeString(
            directory.resolve("old.ndjson"),
            """
            {"tern":1,"model":"%s"}
            {"action":"Add","params":{"_1":1}}
            """
                .formatted(spec));
    assertPrints(0, "1  Restart", "explain", trace.toString());
    var steps =
        Files.writeString(
            directory.resolve("old.steps"),
            "{\"ternSteps\":1,\"model\":\"%s\",\"set\":{\"Most\":\"1\"}}\nAdd(1)\nAdd(1)\n"
                .formatted(spec));
    assertPrints(1, "2  Restart.*Small", "fuzz", "--replay", steps.toString());
    try (var tlc = SpecEvaluator.of(Path.of(spec), null, List.of(), TlcJar.bundled())) {
      var page = new ServedGraph<>(new SpecBinding(spec, tlc, new TreeMap<>(), List.of()).system());
      assertEquals(List.of("Restart", "Restart"), page.exactTitles(List.of("Add(1)", "Restart")));
    }
  }

  @Test
  @Tag("exhaustive")
  void theJsonOfTlcIsReplayedAlthoughItHasListsForSetsAndStringsForKeys() throws IOException {
    var module = directory.resolve("Clock.tla");
    Files.writeString(directory.resolve("Clock.cfg"), "INIT Init NEXT Next");
    Files.writeString(
        module,
        "---- MODULE Clock ----\nVARIABLE c\nInit == c = [i \\in {0} |-> {}]\nNext == c' = [i \\in {0} |-> {1}]\n====\n");
    for (int element : List.of(1, 2)) {
      var json =
          "{\"action\":[],\"state\":[[1,{\"c\":{\"0\":[]}}],[2,{\"c\":{\"0\":[%s]}}]]}"
              .formatted(element);
      var trace = Files.writeString(directory.resolve("tlc.json"), json);
      assertPrints(element - 1, "step", "replay", trace.toString(), "--model", module.toString());
    }
  }

  @Test
  void aTraceOfTlcMayNameAnOuterActionButNoWrongOne() throws IOException {
    var text =
        """
        State 1: <Initial predicate>
        x = 0

        State 2: <Grow line 7, col 9 to line 7, col 40 of module Sum>
        x = 2

        State 3: <Add(1) line 6, col 11 to line 6, col 20 of module Sum>
        x = 4

        """;
    var trace = Files.writeString(directory.resolve("tlc.out"), text).toString();
    assertPrints(
        1, "step 2: Add\\(1\\) leads to a different state", "replay", "--model", spec, trace);
  }

  @Test
  @Tag("exhaustive")
  void findTakesOperatorsAndWritesATraceThatExplainReads() {
    var trace = directory.resolve("found.ndjson").toString();
    assertPrints(0, "Found, 3 steps", "find", spec, "~Small and Twice = 12", "--trace", trace);
    assertPrints(0, "Add\\(2\\).*x: 4 → 6", "explain", trace);
    assertPrints(2, "Next is an action", "find", spec, "Next");
  }

  @Test
  @Tag("exhaustive")
  void aStepThatAnActionConstraintCutsOffIsNotTakenButIsNoDeadlock() throws IOException {
    configure("INIT Init NEXT Next ACTION_CONSTRAINT Slowly CHECK_DEADLOCK TRUE");
    assertPrints(1, "NoDeadlock does not hold after 8 steps.*9 states, 8 steps", "explore", spec);
  }

  @Test
  @Tag("exhaustive")
  void aFalseAssertIsAViolationAndAnErrorIsBadInput() throws IOException {
    configure("INIT Init NEXT Asserting");
    assertPrints(1, "after 2 steps.*Sum.tla:15:.*too large", "explore", spec);
    assertPrints(1, "Sum.tla:15:.*too large", "fuzz", spec, "--events", "1000");
    configure("INIT Init NEXT Next INVARIANT Broken");
    assertPrints(2, "Sum.tla:14:\\d+: .*, after Add", "explore", spec);
    assertPrints(2, "Sum.tla:14:\\d+: ", "fuzz", spec, "--events", "1000");
  }

  @Test
  void optionsAndCommandsThatDoNotApplyAreRefused() {
    assertPrints(2, "sets no constant most, did you mean Most", "explore", spec, "--set", "most=1");
    assertPrints(2, "--symmetry needs a SYMMETRY or a VIEW", "explore", spec, "--symmetry");
    assertPrints(2, "--drop-stale does not apply", "explore", spec, "--drop-stale");
    assertPrints(
        2, "--config applies only to a TLA\\+ spec", "explore", "cancel", "--config", spec);
    Stream.of("check", "liveness").forEach(it -> assertPrints(2, "is a TLA\\+ spec", it, spec));
  }

  @Test
  @Tag("exhaustive")
  void theSuffixOfAModuleMayHaveCapitals(@TempDir Path shop) throws IOException {
    var module =
        """
        ---- MODULE Shop ----
        EXTENDS Naturals
        VARIABLE sold
        Init == sold = 0
        Next == sold' = (sold + 1) %% 3
        Few == sold < %d
        ====
        """;
    Files.writeString(shop.resolve("Shop.tla"), module.formatted(3)); // must not be read instead
    Files.writeString(shop.resolve("Shop.TLA"), module.formatted(2));
    Files.writeString(shop.resolve("Shop.cfg"), "INIT Init NEXT Next INVARIANT Few");
    var out = MainTest.tern(1, "explore TMP/Shop.TLA", shop).out();
    assertTrue(out.contains("Few does not hold after 2 steps"), out);
  }
}
