package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.spec.LogResult.Verdict;
import tern.tla.trace.TraceFormatException;

/// Checks logs against a small spec. In the logs of this class, an apostrophe stands for a
/// quotation mark, and a semicolon for a line break.
final class LogResultTest {
  @TempDir private static Path directory;
  private static Spec spec;

  /// Keeps one TLC running for all tests.
  private static TraceSeries series;

  @BeforeAll
  static void start() throws IOException {
    Files.writeString(
        directory.resolve("Post.cfg"),
        "INIT Init NEXT Next INVARIANTS NotOne NotTwo CONSTRAINT Short PROPERTY Done");
    var module =
        Files.writeString(
            directory.resolve("Post.tla"),
            """
            ---- MODULE Post ----
            EXTENDS Naturals, Sequences
            VARIABLES net, got, dial
            Init == net = {} /\\ got = [n \\in 0..1 |-> <<>>] /\\ dial = 0
            Send(to, tags) == net' = net \\cup {[to |-> to, tags |-> tags]} /\\ UNCHANGED <<got, dial>>
            Receive(m) == /\\ got' = [got EXCEPT ![m.to] = Append(@, m.tags)]
                          /\\ net' = net \\ {m} /\\ UNCHANGED dial
            Turn(d) == dial = 0 /\\ dial' = d /\\ UNCHANGED <<net, got>>
            Slip == dial = 0 /\\ dial' \\in 1..2 /\\ UNCHANGED <<net, got>>
            Reset == dial > 0 /\\ dial' = 0 /\\ UNCHANGED <<net, got>>
            Read(d) == dial = d /\\ d > 2 /\\ UNCHANGED <<net, got, dial>>
            Next == \\/ \\E to \\in 0..1 : Send(to, {"a", "b"})
                    \\/ \\E m \\in net : Receive(m)
                    \\/ \\E d \\in 1..20 : Turn(d) \\/ Read(d)
                    \\/ Slip \\/ Reset
            NotOne == dial # 1
            NotTwo == dial # 2
            Short == Len(got[0]) < 1
            Done == <>(net = {})
            ====
            """);
    spec = Spec.of(module);
    series = spec.series();
  }

  @AfterAll
  static void stop() {
    series.close();
  }

  private static LogResult validate(String log) throws IOException {
    return spec.validate(write(log), "time");
  }

  private static Path write(String log) throws IOException {
    var file = Files.createTempDirectory(directory, "test").resolve("log");
    return Files.writeString(file, log.replace('\'', '"').replace(";", "\r\n"));
  }

  private static String withoutDirectory(Throwable error) {
    return String.valueOf(error.getMessage()).replaceFirst("^.*log:", "log:");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ACCEPTED | {'tern':1};{'action':'Init','state':{'dial':0}};{'action':'Send'}
          ACCEPTED | \uFEFF{'time':1,'action':'Send','params':{'tags':['b','a']},'state':{'time':2}}
          ACCEPTED | {'state':{'net':[{'to':1,'tags':['b','a']}]}};{'state':{'dial':0}}
          UNDECIDED | {'action':'Send'};{'action':'Receive','params':{'m':{'to':0}},'state':{'got':{'0':[['a','b']]}}}
          UNDECIDED | {};{'action':'Receive','state':{'got':[null,[{'#set':['a','b']}]]}}
          ACCEPTED | {'action':'Turn'};{'action':'Reset'}
          ACCEPTED | {'action':'Turn'};{'action':'Read','params':{'d':20}}
          REJECTED | {'action':'Init','state':{'dial':3}}
          REJECTED | {'action':'Reset'}
          REJECTED | {'action':'Send','params':{'to':2}}
          REJECTED | {'state':{'net':[{'to':1}]}}
          REJECTED | {'state':{'got':{'2':[]}}}
          REJECTED | {'action':'Send'};{'action':'Receive','state':{'got':[[],[]]}}
          REJECTED | {'action':'Turn'};{'action':'Read','params':{'d':21}}
          VIOLATED | {'action':'Slip'}
          VIOLATED | {'action':'Slip'};{'action':'Reset'}
          """)
  void theVerdictIsThatOfTheBestMatchingBehaviour(Verdict verdict, String log) throws IOException {
    var result = validate(log);
    assertEquals(verdict, result.verdict(), result::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'action':'Read','params':{'d':null}}",
        "{'action':'Send','state':{'net':null}}",
        "{'action':'Send','state':{'got':{}}}",
        "{'action':'Send','state':{'got':{'0':null,'1':[]}}}",
        "{'action':'Send','state':{'got':[null,[]]}}"
      })
  void nullAndAnEmptyObjectMatchOnlyAsPartialValues(String line) throws IOException {
    var log = write("{'action':'Turn','time':null};" + line + ";" + line);
    assertOnlyPartial(log, "time");
  }

  private void assertOnlyPartial(Path log, String... ignored) {
    var whole = spec.validate(log, ignored);
    assertEquals(Verdict.UNDECIDED, whole.verdict(), whole::toString);
    assertTrue(whole.toString().contains("add --partial"), whole::toString);
    assertEquals(Verdict.ACCEPTED, spec.validatePartially(log, ignored).verdict());
  }

  @Test
  void aLostKeyIsNoticed() throws IOException {
    assertOnlyPartial(write("{'action':'Send','state':{'got':{'1':[]}}}"));
    var whole = write("{'action':'Send','state':{'got':{'0':[],'1':[],'time':null}}}");
    assertEquals(Verdict.ACCEPTED, spec.validate(whole, "time").verdict());
  }

  @Test
  void aDuplicateInASetIsNoticed() throws IOException {
    assertOnlyPartial(write("{'action':'Send','params':{'tags':['a','b','a']}}"));
  }

  @Test
  void aLogThatShowsNoStepGivesAWarning() throws IOException {
    var stuck = validate("{'state':{'dial':0}};{'state':{'dial':0}}").toString();
    assertTrue(stuck.matches("(?s).*\nWarning: .*: no line needs a step of the spec"), stuck);
    var blank = validate("{'action':'Send'};{'state':{}}").toString();
    assertTrue(blank.matches("(?s).*\nWarning: .*: a line without an action or a state.*"), blank);
  }

  @Test
  @Tag("exhaustive")
  void aLineWithTheParametersOfAnActionDoesNotMatchItsNamesakeInAnInstance(@TempDir Path own)
      throws IOException {
    Files.writeString(
        own.resolve("Disk.tla"),
        "---- MODULE Disk ----\nVARIABLE n\nWrite(data) == n' = data\n====");
    var store =
        SmallSpecs.of(
            own,
            """
            VARIABLE n
            D == INSTANCE Disk
            Init == n = 0
            Write(value) == n = 0 /\\ n' = value
            Flush == D!Write(1)
            Next == Write(1) \\/ Flush
            """);
    var line = "{'action':'Write','params':{'value':1}};";
    assertEquals(Verdict.REJECTED, store.validate(write(line + line)).verdict());
    assertEquals(Verdict.ACCEPTED, store.validate(write(line + "{'action':'Write'}")).verdict());
  }

  @Test
  @Tag("exhaustive")
  void theParametersOfAnInstanceAreNotTakenForThoseOfItsAction(@TempDir Path own)
      throws IOException {
    Files.writeString(
        own.resolve("Cell.tla"),
        "---- MODULE Cell ----\nCONSTANT self\nVARIABLE n\nRead(result) == result = n /\\ n' = n\n====");
    var cells =
        SmallSpecs.of(
            own,
            """
            VARIABLE n
            Node(i) == INSTANCE Cell WITH self <- i
            Init == n = 0
            Next == \\E i \\in 1..2, v \\in 0..2 : Node(i)!Read(v)
            """);
    var read = "{'action':'Read','params':{'result':";
    assertEquals(Verdict.ACCEPTED, cells.validate(write(read + "0}}")).verdict());
    assertEquals(Verdict.REJECTED, cells.validate(write(read + "2}}")).verdict());
  }

  @Test
  void aStringInPlaceOfANumberIsShownWithItsQuotes() throws IOException {
    var result = validate("{'action':'Turn','params':{'d':'3'}}");
    assertTrue(result.toString().contains("Turn(\"3\") is not enabled"), result::toString);
  }

  @Test
  void aRejectionNamesTheLineTheFieldsAndTheEnabledActions() throws IOException {
    var result = validate("{'state':{'dial':5}};;{'action':'Send','state':{'dial':6}}");
    assertEquals(
        List.of(
            "log:3: step 2: the closest state of the model, after Send(0, {\"a\", \"b\"}), differs in 1 place",
            "  dial: 6 vs 5 (trace vs model)",
            "  steps allowed here: Send(0, {\"a\", \"b\"}), Send(1, {\"a\", \"b\"}), Read(5), Reset"),
        withoutDirectory(assertThrows(AssertionError.class, result::requireAccepted))
            .lines()
            .limit(3)
            .toList());
  }

  @Test
  void aViolationNamesItsLineAndTheResultWhatWasNotChecked() throws IOException {
    var result = validate("{'action':'Send'};{'state':{'dial':2}};{'action':'Reset'}");
    assertEquals(
        List.of("  not checked: the liveness of Done", "✗ step 2, on line 2, violates NotTwo"),
        result.toString().lines().skip(1).limit(2).toList());
    var violation = "{\"property\":\"NotTwo\",\"line\":2,\"step\":2,\"failingPart\":";
    assertTrue(result.json().contains(violation), result::json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'action':'Sned'}                   | the next-state relation has no action Sned, did you mean Send?
          {'action':'Send','params':{'from':0}} | Send has no parameter from; valid names: to, tags
          {'state':{'dail':0}}                | the spec has no variable dail, did you mean dial?
          {'state':{'dial':0.5}}              | not a TLA+ value: 0.5
          {'state':7}                         | expected an object for state, found 7
          {'state':{                          | the JSON is cut off in the middle of an object
          """)
  void aBadLineIsNamed(String line, String message) {
    var error =
        assertThrows(TraceFormatException.class, () -> validate("{'action':'Send'};" + line));
    assertEquals("log:2: " + message, withoutDirectory(error));
  }
}
