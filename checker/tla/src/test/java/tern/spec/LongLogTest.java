package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.spec.LogResult.Verdict;
import tern.testing.Sharded;

/// Checks logs that are long enough for Tern's evaluator. In their lines, an apostrophe stands for
/// a quotation mark, and a semicolon for a line break.
@Tag("exhaustive")
final class LongLogTest {
  private static final int TICKS = 2_100;
  private static final String NOTE =
      "Tern's evaluator computed the spec's steps, and TLC agrees on 1,000 states";

  @TempDir private static Path directory;
  private static Spec spec;

  /// Keeps one TLC running for all tests.
  private static TraceSeries series;

  @BeforeAll
  static void start() throws IOException {
    Files.writeString(
        directory.resolve("Clock.cfg"), "INIT Init NEXT Next INVARIANT Safe PROPERTY Steady");
    var module =
        Files.writeString(
            directory.resolve("Clock.tla"),
            """
            ---- MODULE Clock ----
            EXTENDS Naturals
            VARIABLES time, dial
            Init == time = 0 /\\ dial = 0
            Tick == time' = time + 1 /\\ UNCHANGED dial
            Set(d) == dial' = d /\\ UNCHANGED time
            Turn(d) == time >= 2100 /\\ Set(d)
            Rewind == time >= 2101 /\\ time' = 0 /\\ UNCHANGED dial
            Next == Tick \\/ Rewind \\/ \\E d \\in 1..3 : Turn(d)
            Safe == dial # 3
            Steady == [][time' >= time]_time
            ====
            """);
    spec = Spec.of(module);
    series = spec.series();
  }

  @AfterAll
  static void stop() {
    series.close();
  }

  /// Checks a log of ticks, which ends with some further lines.
  private static LogResult validate(String end) throws IOException {
    var lines = new ArrayList<String>();
    IntStream.rangeClosed(1, TICKS)
        .mapToObj(it -> (it % 7 == 0 ? "{" : "{'action':'Tick',") + "'state':{'time':" + it + "}}")
        .forEach(lines::add);
    lines.addAll(List.of(end.split(";")));
    var file = Files.createTempFile(directory, "clock", ".ndjson");
    return spec.validate(Files.writeString(file, String.join("\n", lines).replace('\'', '"')));
  }

  /// Only TLC knows that a step calls `Set`, and a step that is not taken violates `Steady`.
  @Test
  void theEvaluatorAcceptsALogAndTlcStandsInForIt() throws IOException {
    var result =
        validate(
            "{'action':'Turn','params':{'d':1}};{'action':'Set','state':{'dial':2}};{'action':'Tick'};{'action':'Tick'}");
    assertEquals(Verdict.ACCEPTED, result.verdict(), result::toString);
    assertTrue(result.toString().contains(NOTE), result::toString);
    assertTrue(result.json().contains("\"refereeSample\":1000"), result::json);
  }

  @ParameterizedTest
  @Sharded(2)
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'action':'Turn','params':{'d':1},'state':{'dial':2}} | REJECTED | dial: 2 vs 1
          {'action':'Turn','params':{'d':4}} | REJECTED | step 2101: Turn(4) is not enabled
          {'action':'Turn','params':{'d':3}};{'action':'Tick'} | VIOLATED | step 2101, on line 2101, violates Safe
          {'action':'Tick'};{'action':'Rewind'} | VIOLATED | step 2102, on line 2102, violates Steady
          """)
  void tlcReportsAFaultAtTheEnd(String end, Verdict verdict, String expected) throws IOException {
    var result = validate(end);
    assertEquals(verdict, result.verdict(), result::toString);
    assertTrue(result.toString().contains(expected), result::toString);
    assertFalse(result.toString().contains("evaluator"), result::toString);
  }
}
