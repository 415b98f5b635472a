package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;
import tern.tla.trace.NamedCall;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;

/// Reads the forms of a counterexample that TLC prints, and that other programs make of its output.
final class TlcFormsTest {
  private static final String REST =
      "/\\ budget = 0\n/\\ calls = 0\n/\\ clients = 0\n/\\ maps = 0\n/\\ monitor = 0\n/\\ net = 0\n";
  private static final String EXPORT =
      "<ExportDir line 15, col 8 to line 22, col 37 of module Environment>";
  private static final String RECEIVE =
      "<Receive line 36, col 5 to line 39, col 42 of module Network>";

  /// Three states. The second is labelled with an action, the third with an operator that is not
  /// one.
  private static final String PLAIN =
      "State 1: <Initial predicate>\n"
          + variables("1")
          + "State 2: "
          + EXPORT
          + "\n"
          + variables("2")
          + "State 3: "
          + RECEIVE
          + "\n"
          + variables("[a |-> <<3>>, b |-> \"/a\"]");

  private static String variables(String mds) {
    return REST + "/\\ mds = " + mds + "\n\n";
  }

  private static Value state(Value mds) {
    Map<String, Value> variables = new TreeMap<>();
    TraceFile.VARIABLES.forEach(name -> variables.put(name, Value.of(0)));
    variables.put("mds", mds);
    return Value.record(variables);
  }

  /// Parses `text` and returns its steps without line numbers.
  private static List<RecordedStep> steps(String text) {
    return TraceFile.parse("t", text).steps().stream()
        .map(step -> new RecordedStep(0, step.call(), step.state()))
        .toList();
  }

  private static void assertSame(String text) {
    assertEquals(steps(PLAIN), steps(text), text);
  }

  private static void assertRefused(String message, String text) {
    TraceFormatException refusal =
        assertThrows(TraceFormatException.class, () -> TraceFile.parse("t", text));
    assertEquals(message, refusal.getMessage());
  }

  @Test
  void aBareNumberStartsAStateAsInToolMode() {
    assertSame(
        PLAIN
            .replaceAll("(?m)^State ", "@!@!@STARTMSG 2217:4 @!@!@\n")
            .replace("\n\n", "\n\n@!@!@ENDMSG 2217 @!@!@\n"));
    assertSame(PLAIN.replaceAll("(?m)^State ", ""));
  }

  @Test
  void logPrefixesAreIgnored() {
    for (String prefix :
        List.of(
            "2026-12-18T21:29:00.1234567Z ",
            "2026-12-18T21:29:00.123456Z 01O ",
            "[2026-12-18T21:29:00.123Z] ",
            "21:29:00  ",
            "21:29:00,123 INFO  [main] tlc.Runner - ",
            "Dec 18 21:29:00 host tlc[4711]: ",
            "tlc-1  | ",
            "[pod/tlc-7d9/tlc] ",
            "model\tcheck\t2026-12-18T21:29:00.12Z ",
            "  17\t",
            "out.txt:17:",
            "> > ",
            "\u2502 ",
            "\t \t")) {
      assertSame(PLAIN.replaceAll("(?m)^", prefix));
      assertSame(PLAIN.replaceAll("(?m)^", prefix).replaceAll("(?m)[ \t]+$", ""));
    }
  }

  @Test
  void theNumbersBeforeTheLinesMayDiffer() {
    StringBuilder text = new StringBuilder();
    int number = 0;
    for (String line : PLAIN.split("\n", -1)) {
      number += 7;
      text.append("09:59:%02d.%d Z %s%n".formatted(number % 60, number, line));
    }
    assertSame(text.toString());
    assertSame(text.toString().replace(".7 Z", " Z"));
  }

  @Test
  void substitutedCharactersAreRestored() {
    assertSame(PLAIN.replace("\n", "\r\n"));
    assertSame(PLAIN.replace("\n", "\r"));
    assertSame(PLAIN.replace(' ', '\u00a0'));
    assertSame(PLAIN.replace("\"/a\"", "\u201c/a\u201d").replace("/\\", "\u2227"));
    assertSame(PLAIN.replace("<<", "\u00ab").replace(">>", "\u00bb").replace("|->", "\u21a6"));
    assertSame(PLAIN.replace("<<", "\u27e8").replace(">>", "\u27e9").replace("/\\", "/\\\\"));
    assertSame(PLAIN.replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;"));
    assertSame(PLAIN.replace("State", "\u001b[1;31mState").replace(">\n", ">\u001b[0m\u001b[K\n"));
    assertSame(PLAIN.replaceAll("(?m)^", "\u001b_bk;t=1766093340000\u0007"));
    assertSame(PLAIN.replace("State", "[31mState").replace(">\n", ">[0m\n"));
  }

  @Test
  void charactersInsideAStringAreNotSubstituted() {
    String text = PLAIN.replace("/a", "\u00ab\u2192\u00bb");
    Value mds =
        Value.record(Map.of("a", Value.tuple(Value.of(3)), "b", Value.of("\u00ab\u2192\u00bb")));
    assertEquals(state(mds), steps(text).getLast().state());
  }

  @Test
  void surroundingMarkdownIsIgnored() {
    assertSame("```tla\n" + PLAIN + "```\n");
    assertSame(PLAIN.replaceAll("(State \\d.*)\n", "### $1\n\n```\n").replace("\n\n", "\n```\n\n"));
    assertSame(PLAIN.replaceAll("(?m)^", "   ").replace("   State", " - State"));
    assertSame(
        PLAIN
            .replaceAll("(State \\d:) <.*", "**$1**")
            .replace("**State 2:**", "State 2: " + EXPORT));
  }

  @Test
  void aWrappedLineOfAStateIsRead() {
    assertSame(PLAIN.replace(" of module ", " of module\n").replace("|-> ", "|->\n"));
    assertSame(PLAIN.replace("line 15,", "line\n15,").replace("\"/a", "\"/\na"));
  }

  @Test
  void variablesThatDoNotChangeMayBeMissing() {
    String text = PLAIN.replace(REST, "");
    assertSame(
        PLAIN.substring(0, PLAIN.indexOf("State 2")) + text.substring(text.indexOf("State 2")));
    assertRefused(
        "t:14: the text ends within state 2, before budget, calls, clients, maps, monitor, net:"
            + " if the remaining variables are unchanged, add an empty line",
        "State 1:\n" + variables("1") + "\n\nState 2:\n/\\ mds = 2\n/\\ ne");
  }

  @Test
  void aTraceMayGoBackToAState() {
    for (String end :
        List.of(
            "Back to state 2: " + EXPORT,
            "2: Back to state: " + EXPORT + "\n",
            "> Back to state 2: " + EXPORT)) {
      Trace trace = TraceFile.parse("t", PLAIN + end + "\n\n3 states generated\n");
      assertEquals(OptionalInt.of(2), trace.repeated());
      assertEquals(4, trace.steps().size());
      assertEquals(
          new RecordedStep(28, new NamedCall("ExportDir"), state(Value.of(2))),
          trace.steps().getLast());
    }
    assertEquals(OptionalInt.of(3), TraceFile.parse("t", PLAIN + "Back to state 1\n").repeated());
    assertRefused(
        "t:28: the trace loops back to state 4, which it does not contain",
        PLAIN + "Back to state 4: <A>");
    assertRefused(
        "t:28: the text ends right after a state number: it may be cut off",
        PLAIN + "Back to state 1");
  }

  @Test
  void aTraceMayEndInStuttering() {
    for (String end : List.of("State 4: Stuttering", "4: Stuttering\n@!@!@ENDMSG 2218 @!@!@\n")) {
      Trace trace = TraceFile.parse("t", PLAIN + end);
      assertEquals(OptionalInt.of(0), trace.repeated());
      assertEquals(3, trace.steps().size());
    }
    assertEquals(OptionalInt.empty(), TraceFile.parse("t", PLAIN).repeated());
    assertRefused(
        "t:30: a second trace begins here: put it in a file of its own",
        PLAIN + "State 4: Stuttering\n\n" + PLAIN);
  }

  @Test
  void aViolationInTheInitialStateIsRead() {
    assertEquals(
        List.of(new RecordedStep(2, null, state(Value.of(1)))),
        TraceFile.parse(
                "t", "TLC\nError: Invariant X is violated by the initial state:\n" + variables("1"))
            .steps());
  }

  @Test
  void aDepthFirstTraceHasNoActions() {
    assertEquals(
        steps(PLAIN).stream().map(RecordedStep::state).toList(),
        steps(PLAIN.replaceAll(": <.*", ":")).stream().map(RecordedStep::state).toList());
  }

  @Test
  void aSequenceOfRecordsIsATrace() {
    String copied =
        """
        <<
        [
         _TEAction |-> [
           position |-> 1,
           name |-> "Initial predicate",
           location |-> "Unknown location"
         ],
        %s
        ],
        [
         _TEAction |-> [
           position |-> 2,
           name |-> "ExportDir",
           location |-> "line 15"
         ],
        %s
        ],
        [
        %s
        ]
        >>\
        """;
    List<String> states =
        PLAIN
            .lines()
            .filter(line -> line.startsWith("/\\"))
            .map(line -> line.substring(3).replaceFirst("=", "|->"))
            .toList();
    Object[] records = {
      String.join(",\n", states.subList(0, 7)),
      String.join(",\n", states.subList(7, 14)),
      String.join(",\n", states.subList(14, 21))
    };
    assertSame(copied.formatted(records));
    assertSame("---- MODULE T ----\nTrace ==\n" + copied.formatted(records) + "\n====\n");
    assertRefused(
        "t:37: in state 3: expected ], found the end of the file",
        copied.formatted(records).substring(0, copied.formatted(records).length() - 6));
  }

  @Test
  void textAfterTheLastStateIsIgnored() {
    assertSame(PLAIN + "real = 17\nFinished in 01s\n");
    assertSame(PLAIN + "see State 3:\n");
  }

  /// The time limit is far above the time that a linear parser needs.
  @Test
  @Tag("exhaustive")
  void theCostOfALongTraceIsLinear() {
    StringBuilder text = new StringBuilder();
    String mds = "\"" + "x".repeat(2_000) + "\"";
    for (int i = 1; i <= 4_000; i++) {
      text.append("State ").append(i).append(":\n").append(variables(mds));
    }
    Trace trace =
        assertTimeoutPreemptively(
            Duration.ofMinutes(1), () -> TraceFile.parse("t", text.toString()));
    assertEquals(4_000, trace.steps().size());
  }

  @Test
  @Tag("exhaustive")
  void anOversizedValueIsRefusedWithAShortMessage() {
    String head = "State 1: <Initial predicate>\n/\\ mds = ";
    for (String value :
        List.of(
            "{".repeat(100_000),
            "<<(".repeat(100_000),
            "[a |-> ".repeat(100_000),
            "1 :> (".repeat(100_000),
            "9".repeat(1_000_000),
            "x".repeat(1_000_000),
            "\"" + "x".repeat(1_000_000) + "\"",
            "<<" + "1, ".repeat(100_000) + "1>> .. 2",
            "{" + "1..90000, ".repeat(1_000) + "1}",
            "\"x\" @@ 1")) {
      String message =
          String.valueOf(
              assertThrows(
                      TraceFormatException.class, () -> TraceFile.parse("t", head + value + "\n\n"))
                  .getMessage());
      assertTrue(message.matches("t:2: .{1,150}"), message);
    }
  }
}
