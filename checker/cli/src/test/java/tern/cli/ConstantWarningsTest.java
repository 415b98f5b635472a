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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// Tests the commands' verdicts and warnings for constants that may not mean what they say.
/// [SpecDoubtsTest] has the other ways of using a spec.
@Tag("exhaustive")
final class ConstantWarningsTest {
  private static final String DIAL =
      """
      ---- MODULE Dial ----
      EXTENDS Integers
      CONSTANTS N, Range, Banned
      Top == 3
      VARIABLE x
      Init == x = 0
      Next == x + 1 \\in Range /\\ x' = x + 1
      Allowed == x \\notin Banned
      ====
      """;

  @TempDir private Path directory;

  public record State(int x) {}

  public record Next() {}

  /// A dial that turns up to 2.
  public record Dial(List<Integer> Stops) implements StateMachine<State, Next> {
    public Dial() {
      this(List.of(0, 2));
    }

    @Override
    public State initial() {
      return new State(0);
    }

    @Override
    public List<Step<State, Next>> steps(State now) {
      return now.x() < 2 ? List.of(new Step<>(new Next(), new State(now.x() + 1))) : List.of();
    }
  }

  /// Writes the spec, with assignments that begin in line 2 and are separated by semicolons.
  private void write(String module, String assignments) throws IOException {
    Files.writeString(directory.resolve("Dial.tla"), module);
    Files.writeString(
        directory.resolve("Dial.cfg"),
        "INIT Init NEXT Next INVARIANT Allowed CHECK_DEADLOCK FALSE CONSTANTS\n"
            + assignments.replace(';', '\n'));
  }

  private String tern(int status, String command) {
    var outcome = MainTest.tern(status, command, directory);
    return (outcome.out() + outcome.err()).replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          Range = 0..N; Banned = {-1, Top}          @ 0 @ Dial.cfg:4: in the value of Banned, Top is a model
          Range = 0..N; Banned = {-1, N}            @ 1 @ Allowed does not hold after 3 steps
          Range = 0..N; Banned = {9, N}             @ 0 @ Dial.cfg:4: in the value of Banned, N is a model
          Range = 0..N; Banned = {-1}; Banned = {2} @ 1 @ Banned is assigned twice, in lines 4 and 5
          Range = 0..N-1; Banned = {3}              @ 2 @ Dial.cfg:3: cannot read the value of Range: define
          Range = 0..Top; Banned = {3}              @ 2 @ Dial.cfg:3: cannot read the value of Range, since
          """)
  void exploreSays(String assignments, int status, String text) throws IOException {
    write(DIAL, "N = 3;" + assignments);
    var output = tern(status, "explore TMP/Dial.tla");
    assertTrue(output.contains(text), output);
  }

  @ParameterizedTest
  @CsvSource({
    "explain TMP/t.ndjson --model TMP/Dial.tla",
    "replay TMP/t.ndjson TMP/t.ndjson --model TMP/Dial.tla"
  })
  void aCommandThatShowsATraceWarnsOnce(String command) throws IOException {
    write(DIAL, "N = 3; Range = {1}; Banned = {1}; Banned = {Top}");
    tern(0, "find TMP/Dial.tla 'x = 1' --format ndjson --output TMP/t.ndjson");
    var output = tern(0, command);
    for (var warning : List.of("Banned is assigned twice", "Top is a model value")) {
      assertEquals(2, output.split(warning, -1).length, output);
    }
  }

  @Test
  void aTraceOnStandardOutputLeavesTheWarningsToStandardError() throws IOException {
    write(DIAL, "N = 3; Range = {1}; Banned = {}; Banned = {1}");
    var outcome = MainTest.tern(1, "explore TMP/Dial.tla --format ndjson", directory);
    assertTrue(outcome.out().lines().allMatch(it -> it.startsWith("{")), outcome::out);
    assertTrue(outcome.err().contains("Banned is assigned twice"), outcome::err);
  }

  @Test
  void conformReadsNamesAsTheOtherCommandsDo() throws IOException {
    write(DIAL.replace("N, ", "N, Stops, "), "N = 2; Stops = <<0, N>>; Range = 0..N; Banned = {}");
    var output = tern(0, "conform " + Dial.class.getName() + " --spec TMP/Dial.tla");
    assertTrue(output.contains("have the same state graph"), output);
  }
}
