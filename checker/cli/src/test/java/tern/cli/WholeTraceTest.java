package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;
import tern.cli.MainTest.Outcome;
import tern.harness.StateMachine;

/// Tests that `tern replay` ignores no part of a trace. In the JSON of this class, an apostrophe
/// stands for a quotation mark.
final class WholeTraceTest {
  private static final String HEAD = "{'tern':1,'model':'" + Adder.class.getName() + "'";

  @TempDir private Path directory = Path.of("");

  record Sum(int n) {}

  record Pair(int left, int right) {}

  record Add(int r) {}

  record AddBoth(Pair pair) {}

  public record Adder() implements StateMachine<Sum, Object> {
    @Override
    public Sum initial() {
      return new Sum(0);
    }

    @Override
    public List<Step<Sum, Object>> steps(Sum now) {
      return List.of(
          new Step<>(new Add(1), new Sum(now.n + 1)),
          new Step<>(new Add(2), new Sum(now.n + 2)),
          new Step<>(new AddBoth(new Pair(1, 2)), new Sum(now.n + 3)),
          new Step<>("Join(a, b)", new Sum(now.n + 4)));
    }
  }

  private Outcome replay(String model, String trace) throws IOException {
    var file = Files.writeString(directory.resolve("trace"), trace.replace('\'', '"'));
    return MainTest.tern("replay", file.toString(), "--model", model);
  }

  private void assertReplay(int status, String text, String trace) throws IOException {
    assertSays(status, text, replay(Adder.class.getName(), trace));
  }

  private static void assertSays(int status, String text, Outcome outcome) {
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue((outcome.out() + outcome.err()).contains(text), outcome.toString());
  }

  private static String tlc(String heading, String state) {
    return "State 1: <Initial predicate>\nn = 0\n\n%s\n%s\n\n".formatted(heading, state);
  }

  private static String heading(String call) {
    return "State 2: <%s line 5, col 1 to line 5, col 9 of module Adder>".formatted(call);
  }

  private static String itf(String meta, String call, int sum) {
    return "{%s'vars':['n'],'states':[{'n':0},{'#meta':{'action':'%s'},'n':%s}]}"
        .formatted(meta, call, sum);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0; 1; Add
          0; 2; Add(2)
          1; 1; Add(2)
          1; 1; Add(1,1)
          0; 3; AddBoth([left |-> 1, right |-> 2])
          0; 3; AddBoth(<<1, 2>>)
          1; 3; AddBoth(<<2, 1>>)
          1; 3; AddBoth((1 :> 2 @@ 3 :> 1))
          0; 4; Join("a",b)
          1; 4; Join("a)",b)
          0; 1; Helper(SUBSET 2)
          2; 1; Add(1 2)
          """)
  void theParametersInTlcsTextAreCompared(int status, int sum, String call) throws IOException {
    assertReplay(status, "", tlc(heading(call), "n = " + sum));
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 2"})
  void theParametersInTlcsJsonAreCompared(int status, int amount) throws IOException {
    assertReplay(
        status,
        "",
        """
        {'action':[[[1,{'n':0}],{'name':'Add','parameters':['k'],'context':{'k':%s}},[2,{'n':1}]]],
         'state':[[1,{'n':0}],[2,{'n':1}]]}\
        """
            .formatted(amount));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0; 2; Add(2)
          0; 2; Add(r2)
          1; 1; Add(2)
          1; 1; Add(r2)
          0; 4; Join(a, b)
          1; 1; Join
          0; 1; a remark of another tool
          """)
  void theActionsInItfAreCompared(int status, int sum, String call) throws IOException {
    assertReplay(status, "", itf("", call, sum));
  }

  @Test
  void anUnknownActionInTernsOwnItfIsNotEnabled() throws IOException {
    assertReplay(1, "Sub(1) is not enabled", itf("'#meta':" + HEAD + "},", "Sub(1)", 1));
  }

  @Test
  void theParametersOfCephsActionsAreCompared() throws IOException {
    var released = Path.of("src/test/resources/released");
    var itf = Files.readString(released.resolve("cancel.itf.json"));
    var wrong = itf.replace("ExportDir(r0, /a, r1)", "ExportDir(r1, /a, r0)");
    assertSays(1, "ExportDir(r1, /a, r0) is not enabled", replay("cancel", wrong));
    var tlc = Files.readString(released.resolve("cancel.tlc.txt"));
    assertSays(0, "", replay("cancel", tlc.replace("<ExportDir ", "<ExportDir(0,\"/a\",1) ")));
    assertSays(1, "", replay("cancel", tlc.replace("<ExportDir ", "<ExportDir(1,\"/a\",0) ")));
  }

  @Test
  void aStepThatChangesNothingMustBeEnabledUnlessItIsTheSpecs() throws IOException {
    assertReplay(1, "", itf("'#meta':" + HEAD + "},", "Add(1)", 0));
    assertReplay(0, "", tlc(heading("Add(0)"), "n = 0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"State 2 <Add line 5>", "State two:", ""})
  void aStateWithADamagedHeadingIsNotDropped(String heading) throws IOException {
    assertReplay(2, "trace:5: this value of n belongs to no state", tlc(heading, "n = 9"));
    assertReplay(2, "trace:5: this value of n belongs to no state", tlc(heading, "/\\ n = 1"));
  }

  @Test
  void aTraceWithoutStepsGivesAWarning() throws IOException {
    assertReplay(0, "\nWarning: the trace has no step", "State 1: <Initial predicate>\nn = 0\n");
  }

  @Test
  void aViolationInTheHeaderOfAClassGivesAWarning() throws IOException {
    assertReplay(
        0,
        "\nWarning: the header names a violation of Small, which is not checked for a class",
        HEAD + ",'violates':'Small'}\n{'action':'Add','params':{'r':1}}\n");
  }
}
