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
import tools.jackson.databind.json.JsonMapper;

/// Tests that a command passes a spec only if it has checked what the user wrote and asked for.
@Tag("exhaustive")
final class SpecVerdictTest {
  private static final String COUNTER =
      """
      VARIABLE n
      Tick == n' = (n + 1) % 3
      Spec == n = 0 /\\ [][Tick]_n /\\ WF_n(Tick)
      Stops == n = 0 /\\ [][n < 2 /\\ Tick]_n
      Cut == Spec /\\ [](n < 2)
      Dice == n = 0 /\\ [][n' = RandomElement(1..2)]_n
      TypeOK == n \\in 0..2
      Zero == n = 0
      Grows == [][[{1} -> 0..n] = [{1} -> 0..n] /\\ n' > n]_n
      AlwaysLow == [](n < 2)
      Reaches5 == <>(n = 5)
      Jumps == <><<n' = n + 2>>_n
      Settles == n = 5 ~> n = 6
      Never == FALSE
      NotTwo == n < 2
      Stays == [](n = 1 => [](n = 1))
      Guarded == 3 > 2 => [](n < 2)
      NotAlways == ~[](n # 5)
      Moves == <>(n = 1)
      Spot == n # RandomElement(7..9)
      Rests == n = 0 /\\ [][n < 1 /\\ Tick]_n /\\ WF_n(n < 1 /\\ Tick)
      """;

  /// A PlusCal algorithm that adds some number, with a translation that adds 1.
  private static final String ALGORITHM =
      """
      (* --algorithm Own
      variable n = 0;
      begin
        Add: n := n + %d;
      end algorithm; *)
      \\* BEGIN TRANSLATION (chksum(pcal) = "1" /\\ chksum(tla) = "2")
      VARIABLES pc, n
      vars == << pc, n >>
      Init == /\\ n = 0
              /\\ pc = "Add"
      Add == /\\ pc = "Add"
             /\\ n' = n + 1
             /\\ pc' = "Done"
      Terminating == pc = "Done" /\\ UNCHANGED vars
      Next == Add \\/ Terminating
      Spec == Init /\\ [][Next]_vars
      Termination == <>(pc = "Done")
      \\* END TRANSLATION
      Low == n < 2
      """;

  @TempDir Path directory;

  private void write(String definitions, String config) throws IOException {
    var text = "---- MODULE Own ----\nEXTENDS Integers, TLC\n" + definitions + "\n====\n";
    Files.writeString(directory.resolve("Own.tla"), text);
    Files.writeString(directory.resolve("Own.cfg"), "SPECIFICATION " + config);
  }

  private void writeLog(String lines) throws IOException {
    Files.writeString(directory.resolve("log.ndjson"), lines.replace('\'', '"').replace(';', '\n'));
  }

  private String tern(int status, String command) {
    var words = command.replace("SPEC", "TMP/Own.tla").replace("LOG", "TMP/log.ndjson");
    var outcome = MainTest.tern(status, words, directory);
    return outcome.out() + outcome.err();
  }

  private void assertSays(String text, int status, String command) {
    var output = tern(status, command);
    assertTrue(output.contains(text), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Spec PROPERTY Grows                       | explore SPEC                   | 1 | ✗ Grows
          Spec PROPERTY Jumps                       | explore SPEC                   | 2 | --skip Jumps
          Spec PROPERTY Settles                     | explore SPEC                   | 0 | the premise of Settles
          Spec INVARIANT TypeOK POSTCONDITION Never | explore SPEC                   | 2 | POSTCONDITION Never
          Cut INVARIANT TypeOK                      | explore SPEC                   | 2 | a conjunct []P
          Stops INVARIANT TypeOK                    | explore SPEC                   | 1 | ✗ NoDeadlock
          Stops INVARIANT TypeOK                    | fuzz SPEC                      | 1 | ✗ NoDeadlock
          Stops INVARIANT TypeOK                    | explore SPEC --skip NoDeadlock | 0 | Skipped: NoDeadlock
          Stops INVARIANT TypeOK                    | fuzz SPEC --skip NoDeadlock    | 0 | Skipped: NoDeadlock
          Spec INVARIANT TypeOK Zero                | fuzz SPEC --skip Zero          | 0 | Skipped: Zero
          Stops INVARIANT TypeOK CHECK_DEADLOCK FALSE | fuzz SPEC                    | 0 | Nothing found
          Spec PROPERTY Grows                       | fuzz SPEC                      | 1 | ✗ Grows
          Spec PROPERTY Grows AlwaysLow             | fuzz SPEC --skip Grows         | 1 | ✗ AlwaysLow
          Spec INVARIANT TypeOK PROPERTY Grows      | fuzz SPEC --skip Grows         | 0 | Skipped: Grows
          Spec INVARIANT TypeOK PROPERTY Reaches5   | fuzz SPEC                      | 0 | cannot prove liveness
          Spec PROPERTY Grows                       | validate LOG --spec SPEC       | 1 | line 3, violates Grows
          Spec PROPERTY AlwaysLow                   | validate LOG --spec SPEC       | 1 | line 2, violates AlwaysLow
          Dice INVARIANT TypeOK                     | explore SPEC                   | 2 | no violation found
          Dice INVARIANT Zero                       | explore SPEC                   | 1 | ✗ Zero
          Dice                                      | find SPEC n=6                  | 2 | RandomElement
          Dice                                      | validate LOG --spec SPEC       | 2 | RandomElement
          Spec INVARIANT Spot                       | explore SPEC                   | 2 | another value
          Dice INVARIANT Spot                       | fuzz SPEC                      | 2 | another value
          Dice INVARIANT TypeOK                     | explore SPEC --json            | 2 | "TypeOK","kind":"ALWAYS","holds":false,"decided":false
          Dice INVARIANT TypeOK Zero                | explore SPEC --json            | 1 | "TypeOK","kind":"ALWAYS","holds":false,"decided":false
          Spec INVARIANT TypeOK PROPERTY Stays      | fuzz SPEC                      | 2 | --skip Stays
          Spec PROPERTY Stays                       | validate LOG --spec SPEC       | 2 | Stays has a safety condition
          Spec POSTCONDITION Never                  | validate LOG --spec SPEC       | 2 | POSTCONDITION Never
          Spec PROPERTY Guarded                     | validate LOG --spec SPEC       | 1 | line 2, violates Guarded
          Spec PROPERTY Reaches5 NotAlways CONSTRAINT NotTwo | explore SPEC          | 2 | not decided: Reaches5, NotAlways
          Rests PROPERTY Moves CONSTRAINT NotTwo    | explore SPEC --skip NoDeadlock | 0 | Moves holds
          """)
  void whatTheConfigurationAsksForIsChecked(String config, String command, int status, String text)
      throws IOException {
    write(COUNTER, config);
    writeLog("{'state':{'n':1}};{'state':{'n':2}};{'state':{'n':0}}");
    var limit = command.startsWith("fuzz") ? " --events 200 --output TMP/found" : "";
    assertSays(text, status, command + limit);
  }

  @Test
  void aLeadsToPropertyNeedsAFairBehaviourWithItsPremiseWithinTheConstraint() throws IOException {
    Files.writeString(
        directory.resolve("Inner.tla"),
        "---- MODULE Inner ----\nVARIABLE job\nEnds(from) == job = from ~> job = \"done\"\n====");
    write(
        """
        VARIABLES at, n
        Start == at = "idle" /\\ at' \\in {"busy", "easy"} /\\ n' = n
        Retry == at = "busy" /\\ at' = at /\\ n' = n + 1
        Finish == at = "easy" /\\ at' = "done" /\\ n' = n
        vars == <<at, n>>
        Spec == at = "idle" /\\ n = 0 /\\ [][Start \\/ Retry \\/ Finish]_vars /\\ WF_vars(Retry \\/ Finish)
        Few == n < 3
        I == INSTANCE Inner WITH job <- at
        Busy == at = "busy" ~> at = "done"
        Both == \\A from \\in {"easy", "busy"} : I!Ends(from)
        Easy == I!Ends("easy")
        Unasked == FALSE ~> at = "done"
        """,
        "Spec CONSTRAINT Few PROPERTY Busy Both Easy Unasked CHECK_DEADLOCK FALSE");
    var output = tern(2, "explore SPEC");
    assertTrue(output.contains("Unasked hold within the bound; not decided: Busy, Both"), output);
    assertTrue(
        output.contains("Busy cannot fail: every fair behaviour that it applies to"), output);
  }

  @Test
  void theSpecificationMayComeFromAnInstance() throws IOException {
    Files.writeString(
        directory.resolve("Inner.tla"),
        "---- MODULE Inner ----\nEXTENDS Integers, TLC\n" + COUNTER + "====");
    write("VARIABLE n\nINSTANCE Inner", "Spec INVARIANT TypeOK");
    tern(0, "explore SPEC");
    write("VARIABLE n\nINSTANCE Inner", "Cut INVARIANT TypeOK");
    assertSays("a conjunct []P", 2, "explore SPEC");
  }

  @Test
  void anAssumptionThatSetsARegisterIsEvaluated() throws IOException {
    write(COUNTER + "ASSUME TLCSet(1, 0) /\\ Never", "Spec INVARIANT TypeOK");
    assertSays("this assumption is false", 2, "explore SPEC");
  }

  @Test
  void anOutdatedChecksumMattersOnlyIfTheTranslationDiffers() throws IOException {
    write(ALGORITHM.formatted(2), "Spec INVARIANT Low");
    assertSays("differs from its translation, in Add", 2, "explore SPEC");
    write(ALGORITHM.formatted(1), "Spec INVARIANT Low");
    assertFalse(tern(0, "explore SPEC").contains("PlusCal"));
  }

  @Test
  void aFormulaThatReadsTheClockHasNoFailingPart() throws IOException {
    write(
        "VARIABLE n\nStart == JavaTime\nSpec == n = Start /\\ [][n' = n]_n\nBoth == n = Start /\\ n < 0",
        "Spec INVARIANT Both");
    assertFalse(tern(1, "explore SPEC").contains("n = Start"));
  }

  @Test
  void aLoggedValueIsComparedWhole() throws IOException {
    write(
        """
        VARIABLES data, owner
        Put(k) == data' = (k :> 1) @@ data /\\ owner' = k
        Spec == data = <<>> /\\ owner = "" /\\ [][\\E k \\in {"a", "b"} : Put(k)]_<<data, owner>>
        """,
        "Spec");
    var first = "{'action':'Put','params':{'k':'a'},'state':{'data':{'a':1}}};";
    for (var lost : new String[] {"'data':{'b':1}", "'data':{},'owner':null"}) {
      writeLog(first + "{'action':'Put','params':{'k':'b'},'state':{" + lost + "}}");
      assertSays("add --partial", 2, "validate LOG --spec SPEC");
      tern(0, "validate LOG --spec SPEC --partial");
    }
  }

  @Test
  void aVariableBesideTheActionIsAPartOfTheState() throws IOException {
    write(COUNTER, "Spec");
    writeLog("{'action':'Tick','n':1};{'action':'Tick','n':7}");
    assertFalse(tern(1, "validate LOG --spec SPEC").contains("--ignore-key"));
    var json =
        JsonMapper.shared().readTree(tern(0, "validate LOG --spec SPEC --ignore-key n --json"));
    assertEquals("n", json.at("/notCompared/0").asString());
  }
}
