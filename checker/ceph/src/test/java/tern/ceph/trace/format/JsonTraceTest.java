package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;

/// Reads Tern's own trace format as users save it, including their mistakes.
final class JsonTraceTest {
  private static final String HEAD =
      "{\"tern\":1,\"model\":\"cancel\",\"protocol\":\"seed\",\"repairs\":[],\"set\":{}}";
  private static final String EXPORT =
      "{\"action\":\"ExportDir\",\"params\":{\"r\":0,\"d\":\"/a\",\"p\":1}}";
  private static final String WAITER =
      "{\"action\":\"RemoteWaiter\",\"params\":{\"r\":0,\"d\":\"/a\"}}";
  private static final String PLAIN = HEAD + "\n" + EXPORT + "\n" + WAITER + "\n";

  private static String refusal(String text) {
    return String.valueOf(
        assertThrows(TraceFormatException.class, () -> TraceFile.parse("t", text)).getMessage());
  }

  private static void assertSame(String text) {
    Trace plain = TraceFile.parse("t", PLAIN);
    Trace trace = TraceFile.parse("t", text);
    assertEquals(plain.head(), trace.head());
    assertEquals(
        plain.steps().stream().map(RecordedStep::call).toList(),
        trace.steps().stream().map(RecordedStep::call).toList());
  }

  @Test
  void lineBreaksAreIgnored() {
    assertSame("\n \n" + PLAIN);
    assertSame(PLAIN.replace("\n", ""));
    assertSame(PLAIN.replace("\n", "\r\n"));
    assertSame(PLAIN.replace("{", "{\n  ").replace(",", ",\n  "));
    Trace pretty = TraceFile.parse("t", "\n" + PLAIN.replace(",", ",\n  "));
    assertEquals(2, pretty.line());
    assertEquals(List.of(7, 11), pretty.steps().stream().map(RecordedStep::line).toList());
  }

  @Test
  void wrappingAddedByToolsIsIgnored() {
    assertSame("```json\n" + PLAIN + "```\n");
    assertSame("[" + HEAD + ",\n" + EXPORT + ",\n" + WAITER + "]");
    assertSame(PLAIN.replace("{", "\u001b[1;39m{\u001b[0m"));
    assertSame(PLAIN.replace("\"p\":1}", "\"p\":1,}"));
  }

  @Test
  void aTraceWithoutItsStatesNeedsNoInit() {
    assertSame(PLAIN.replaceFirst("\n", "\n{\"action\":\"Init\"}\n"));
  }

  @Test
  void protocolNamesAreCaseInsensitive() {
    assertSame(PLAIN.replace("\"seed\"", "\"Seed\""));
    assertEquals(
        "t:1: no variant best; valid names: seed, sound, reef",
        refusal(PLAIN.replace("\"seed\"", "\"best\"")));
  }

  @Test
  void theOrderOfParametersIsThatOfTheAction() {
    Trace trace =
        TraceFile.parse(
            "t", HEAD + "\n{\"params\":{\"d\":\"/a\",\"p\":1,\"r\":0},\"action\":\"ExportDir\"}\n");
    assertEquals("ExportDir(r0, /a, r1)", String.valueOf(trace.steps().getFirst().call()));
  }

  @Test
  void strayContentIsReportedWithItsLine() {
    assertEquals(
        "t:4: a second trace begins here: put it in a file of its own", refusal(PLAIN + PLAIN));
    assertEquals(
        "t:4: a second trace begins here: put it in a file of its own",
        refusal(PLAIN + "{\"model\":\"cancel\",\"tern\":1}\n" + EXPORT));
    assertEquals(
        "t:1: a comma between two objects that are not in an array",
        refusal(PLAIN.replace("}\n", "},\n")));
    assertEquals(
        "t:1: expected JSON, found 12:01 INFO", refusal(PLAIN.replaceAll("(?m)^", "12:01 INFO ")));
    assertEquals("t:1: expected JSON, found building Tern", refusal("building Tern\n" + PLAIN));
    assertTrue(
        refusal(HEAD + "\n" + EXPORT + "\nWARNING\n").startsWith("t:3: invalid JSON at column 1"));
    assertEquals(
        "t:1: the header is missing: the first object of a trace must contain \"tern\": 1",
        refusal(EXPORT + "\n" + WAITER));
  }

  @ParameterizedTest
  @ValueSource(ints = {14, 20, 23, 31, 32, 40, 50})
  void aStepThatIsCutOffIsReportedWithItsOwnLine(int length) {
    for (String rest : List.of("", "\n", "\n" + WAITER, "\n" + WAITER + "\n" + WAITER + "\n")) {
      String message = refusal(HEAD + "\n" + EXPORT.substring(0, length) + rest);
      assertTrue(message.startsWith("t:2: "), message);
      assertTrue(message.contains("in the middle of"), message);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "repair":["MatchCancel"]      | the header has no key repair, did you mean repairs?
          "bounds":{"MaxPins":2}        | the header has no key bounds; valid keys: tern, model, protocol, repairs, set, violates, revision, config, ending, steps, repeated
          "violates":"A","violates":"B" | "violates" occurs twice
          "violates":3                  | expected a string for violates, found 3
          "violates":"\\u001b[31m"      | not a valid name for violates: ?[31m
          "repeated":"2"                | repeated: expected a number from 0 to 2, found "2"
          "repeated":3                  | repeated: expected a number from 0 to 2, found 3
          "repeated":-1                 | repeated: expected a number from 0 to 2, found -1
          """)
  void anInvalidHeaderFieldIsRefused(String keys, String message) {
    String head = HEAD.replace("{}}", "{},\n" + keys + "}");
    assertEquals("t:2: " + message, refusal(head + "\n" + EXPORT + "\n" + WAITER));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "action":"RemoteWaiter","param":{"r":0}          | a step has no key param, did you mean params?
          "action":"RemoteWaiter","params":{"r":0,"r":1}   | "r" occurs twice
          "action":"RemoteWaiter","params":[0]             | expected an object, found [0]
          "action":"\\u001b[31mred"                        | not a valid action name: "?[31mred"
          "action":"RemoteWaiter","params":{"r":99999999999} | an integer does not fit in TLC's 32 bits: 99999999999
          "state":NaN                                      | invalid JSON at column 13: Non-standard token 'NaN'
          "params":{"r":0}                                 | this step has parameters but no action
          """)
  void anInvalidStepFieldIsRefused(String keys, String message) {
    assertEquals("t:3: " + message, refusal(HEAD + "\n" + EXPORT + "\n{" + keys + "}\n"));
  }

  @Test
  @Tag("exhaustive")
  void oversizedInputIsRefusedQuicklyWithAShortMessage() {
    String brackets = "[".repeat(100_000);
    String letters = "x".repeat(5_000_000);
    List<String> texts = new ArrayList<>();
    for (String value : List.of(brackets, "\"" + letters + "\"", "1".repeat(5_000_000))) {
      texts.add(HEAD + "\n{\"action\":" + value + "}");
      texts.add(HEAD + "\n{\"action\":\"ExportDir\",\"params\":{\"r\":" + value + "}}");
      texts.add(HEAD + "\n{\"action\":\"ExportDir\",\"state\":" + value + "}");
    }
    texts.add(HEAD + "\n{\"" + letters + "\":1}");
    texts.add(HEAD + "\n{\"action\":\"" + letters.substring(0, 9_000) + "\"}");
    for (String text : texts) {
      // Processor time, unlike wall time, does not depend on the machine's load.
      var threads = ManagementFactory.getThreadMXBean();
      long begin = threads.getCurrentThreadCpuTime();
      String message = refusal(text);
      assertTrue(threads.getCurrentThreadCpuTime() - begin < Duration.ofSeconds(5).toNanos());
      assertTrue(message.startsWith("t:2: ") && message.length() < 200, message);
    }
  }

  @Test
  void aTraceSaysWhichStepsAreRepeated() {
    assertEquals(OptionalInt.empty(), TraceFile.parse("t", PLAIN).repeated());
    for (int steps = 0; steps <= 2; steps++) {
      String text = PLAIN.replace("\"set\":{}", "\"set\":{},\"repeated\":" + steps);
      assertEquals(OptionalInt.of(steps), TraceFile.parse("t", text).repeated());
    }
  }
}
