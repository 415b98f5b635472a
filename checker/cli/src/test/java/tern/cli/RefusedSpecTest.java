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

/// Tests which valid specs `tern explore` refuses, and what it advises then.
@Tag("exhaustive")
final class RefusedSpecTest {
  private static final String CURRENT = ", or try a current tla2tools.jar with --tlc";

  @TempDir private Path directory;

  private String explore(int status, String definitions, String entries) throws IOException {
    var text = "---- MODULE Own ----\nEXTENDS Naturals\nVARIABLE x\n" + definitions + "\n====\n";
    var spec = Files.writeString(directory.resolve("Own.tla"), text);
    Files.writeString(
        directory.resolve("Own.cfg"), "SPECIFICATION Spec CHECK_DEADLOCK FALSE " + entries);
    var outcome = MainTest.tern("explore", spec.toString(), "--threads", "1");
    assertEquals(status, outcome.status(), outcome.toString());
    return outcome.out() + outcome.err();
  }

  private static void assertHas(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }

  @Test
  void aPropertyThatOnlyACurrentTlcChecksGetsAdvice() throws IOException {
    var definitions =
        """
        Next == x < 3 /\\ x' = x + 1
        Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)
        Stabilises(P) == <>[]P
        Passed == Stabilises(x = 3)
        Labelled == Top:: []<>(x = 3)
        Stays(n) == x # n /\\ [][x' # n]_x /\\ <>(x = 3)
        Each == \\A n \\in {7, 8} : Stays(n)
        """;
    var output = explore(2, definitions, "PROPERTIES Passed Labelled Each");
    var lines = output.lines().filter(it -> it.contains("PROPERTY")).toList();
    var inline = "without labels and without operators that have parameters" + CURRENT;
    assertHas("PROPERTY Passed", lines.get(0));
    assertHas(inline, lines.get(0));
    assertHas("PROPERTY Labelled", lines.get(1));
    assertHas(inline, lines.get(1));
    assertHas("outside \\A and operators with parameters" + CURRENT, lines.get(2));
  }

  @Test
  void aPropertyOverValuesOfSeveralTypesGetsAdvice() throws IOException {
    var definitions =
        """
        Spec == x = "none" /\\ [][x' \\in 1..40 \\/ x' = "none" \\/ x' = [code |-> 1]]_x
        Settles == <>[](x \\in {})
        """;
    assertHas("values of one type" + CURRENT, explore(2, definitions, "PROPERTY Settles"));
  }

  @Test
  void aChoiceBySubseteqGetsAdvice() throws IOException {
    var advice = "Own.tla:4:%d: this TLC cannot choose x by \\subseteq: write \\in SUBSET instead";
    assertHas(
        advice.formatted(9) + CURRENT, explore(2, "Spec == x \\subseteq {1} /\\ [][x' = x]_x", ""));
    assertHas(advice.formatted(22), explore(2, "Spec == x = {} /\\ [][x' \\subseteq {1}]_x", ""));
    assertFalse(explore(2, "Spec == x > 0 /\\ [][x' = x]_x", "").contains("--tlc"));
  }

  @Test
  void aSubsetWithoutParenthesesGetsAdvice() throws IOException {
    for (var set : new String[] {"1..3", "{1} \\X {2}"}) {
      assertHas(
          "write SUBSET (a..b) or SUBSET (S \\X T)" + CURRENT,
          explore(2, "Spec == x \\in SUBSET %s /\\ [][x' = x]_x".formatted(set), ""));
    }
  }

  @Test
  void aPossibleStateIsNotDecided() throws IOException {
    var definitions = "Spec == x = 0 /\\ [][x' = 0]_x\nZero == x = 0\nOne == x = 1";
    assertHas(
        "Not decided: Tern cannot check the _POSSIBLE One",
        explore(2, definitions, "INVARIANT Zero _POSSIBLE One"));
  }

  @Test
  void aSpecInWhichTlcFindsNoNextStateRelationIsRefused() throws IOException {
    for (var rest : new String[] {"", "/\\ Steps(x' = 1)"}) {
      var definitions = "Steps(A) == [][A]_x\nZero == x = 0\nSpec == Zero " + rest;
      assertHas("TLC finds no next-state relation", explore(2, definitions, ""));
    }
  }

  @Test
  void aModelValueIsRefusedOnlyIfStatesHaveTheStringOfItsName() throws IOException {
    var definitions =
        """
        CONSTANTS None, Mode, Server
        Next == Mode # "none" /\\ x = None /\\ x' \\in {[to |-> Server, server |-> Mode]}
        Spec == x = None /\\ [][Next]_x
        Inv == x = None \\/ x.to = Server
        """;
    var entries = "INVARIANT Inv CONSTANTS None = none Server = server Mode = ";
    assertHas("Inv holds", explore(0, definitions, entries + "\"strict\""));
    var refusal = explore(2, definitions, entries + "\"server\"");
    assertHas("both the model value server and the string", refusal);
    assertFalse(refusal.contains("TLC cannot"), refusal);
  }
}
