package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.Installation;
import tern.ceph.verify.liveness.TraceEnding;
import tern.cli.MainTest.Outcome;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.json.JsonMapper;

/// Tests `tern validate` on logs as other implementations write them. In the logs of this class, an
/// apostrophe stands for a quotation mark.
final class ValidateCommandTest {
  private static final String HEAD = "{'tern':1,'model':'handover'}\n";
  private static final String EXPORT = "{'action':'ExportDir'}\n";
  private static final String PIN_AND_UNPIN =
      """
      {'action':'AuthPin','params':{'r':0,'d':'/'}}
      {'action':'AuthUnpin','params':{'r':0,'d':'/'}}
      """;
  private static final Outcome ONE_STEP =
      new Outcome(0, "log: handover (seed), 1 step, all allowed by the kernel\n", "");

  @TempDir private Path directory = Path.of("");

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static String afterExport(String state) {
    return HEAD + "{'action':'ExportDir','state':" + state + "}\n";
  }

  private Outcome tern(String command, byte[] log, String... options) throws IOException {
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add(Files.write(directory.resolve("log"), log).toString());
    words.addAll(List.of(options));
    var outcome = MainTest.tern(words.toArray(String[]::new));
    var place = directory + "/";
    return new Outcome(
        outcome.status(), outcome.out().replace(place, ""), outcome.err().replace(place, ""));
  }

  private Outcome tern(String command, String log, String... options) throws IOException {
    return tern(command, json(log).getBytes(UTF_8), options);
  }

  private Outcome validate(String log, String... options) throws IOException {
    return tern("validate --kernel-only", log, options);
  }

  private static void assertSays(int status, String text, Outcome outcome) {
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue((status == 2 ? outcome.err() : outcome.out()).contains(text), outcome.toString());
  }

  private static String finding(String name) throws IOException {
    return Files.readString(Installation.spec().resolve("findings/" + name + ".ndjson"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'mds':[{'rank':0},{'rank':1}]}",
        "{'mds':[null,{'exports':{}}]}",
        "{'mds':{'#map':[[1,{'rank':1}]]}}",
        "{'monitor':{'map':{'state':['active','active'],'targets':[[1],[0]]}}}",
        "{'net':[[[],[{'type':'MExportDirDiscover'}]],[[],[]]]}",
        "{'net':{'0':{'1':[{}]}}}",
        "{'net':{'0':{'1':[{'type':null,'tid':1}]}}}",
        "{'net':{'0':{'1':[{'type':'MExportDirDiscover','success':null}]}}}",
        "{'net':{'0':{'1':{'1':{'tid':1}}}}}",
        "{'mds':{'0':{'cache':{'/a':{'state':['EXPORTING']},'/':{'state':[]}}}}}",
        "{'mds':{'0':{'cache':{'/a':{'state':{'#set':['EXPORTING']}},'/':{'state':{}}}}}}",
        "{'mds':{'0':{'cache':{'/':{'replicas':{'1':1}}}}}}",
        "{'mds':{'#map':[[0,{'cache':{'/':{'replicas':[1]}}}]]}}",
        "{'mds':{'0':{},'1':{'recovery':{}}},'net':{}}",
        "{'mds':{'0':{'exports':{'/a':{},'/':null},'lastTid':null}}}",
        "{'mds':{'0':{'exports':{'/a':{'peer':1}}}}}",
        "{'budget':{'snapshots':0}}",
        "{}",
        "null",
      })
  @Tag("exhaustive")
  void aRightStateIsAcceptedInEachNotation(String state) throws IOException {
    assertEquals(ONE_STEP, validate(afterExport(state)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'mds':[{'exports':{}}]}                           | mds[0].exports['/a']: absent vs
          {'mds':[{'exports':{'/a':null}}]}                  | mds[0].exports['/a']: absent vs
          {'mds':[null,{'exports':{'/a':{}}}]}               | mds[1].exports['/a']: <<>> vs absent
          {'mds':[{'cache':{'/a':{'state':[]}}}]}            | mds[0].cache['/a'].state{}: {} vs {'EXPORTING'}
          {'mds':[{'exports':{'/a':{'state':'FREEZING'}}}]}  | mds[0].exports['/a'].state: 'FREEZING' vs 'DISCOVERING'
          {'mds':[{'exports':{'/a':{'notifyAckWaiting':[]}}}]} | vs 'DISCOVERING'
          {'net':[[[],[]]]}                                  | net[0][1][1]: absent vs
          {'net':[[[],[{},{}]]]}                             | net[0][1][2]: <<>> vs absent
          {'budget':{'snapshots':1}}                         | budget.snapshots: 1 vs 0
          """)
  void aWrongStateIsRejected(String state, String difference) throws IOException {
    assertSays(1, json(difference), validate(afterExport(state)));
  }

  @Test
  void theElementsOfASetMayHaveAnyOrder() throws IOException {
    for (var ranks : List.of("[1,2]", "[2,1]")) {
      var init = "{'action':'Init','state':{'monitor':{'map':{'targets':[%s]}}}}".formatted(ranks);
      assertSays(0, "1 step", validate(HEAD + init + "\n" + EXPORT, "--model", "bystander"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'mds':{'0':{'exprots':{}}}}                    | state.mds['0']: no field exprots, did you mean exports? (valid fields: ambiguousImports,
          {'msd':{}}                                      | state: no field msd, did you mean mds? (valid fields: budget, calls,
          {'mds':[{'exports':{'/a':{'per':1}}}]}          | state.mds[0].exports['/a']: no field per, did you mean peer?
          {'mds':{'r0':{}}}                               | state.mds: no key 'r0' (valid keys: 0, 1)
          {'mds':{'-1':{}}}                               | state.mds: no key '-1' (valid keys: 0, 1)
          {'mds':[{},{},{}]}                              | state.mds: no key 2 (valid keys: 0, 1)
          {'mds':[{'cache':{'/b':{}}}]}                   | state.mds[0].cache: no directory /b in this model, which has only /, /a
          {'mds':[{'cache':[{}]}]}                        | state.mds[0].cache: expected an object, found [{}]
          {'mds':[{'cache':{'/':{'replicas':[1]}}}]}      | state.mds[0].cache['/'].replicas: an array does not show its keys
          {'mds':[{'exports':{'/a':{'state':'X'}}}]}      | state.mds[0].exports['/a'].state: no value 'X' (valid values: CANCELLING,
          {'mds':[{'cache':{'/a':{'state':['EXPORT']}}}]} | (valid values:
          {'mds':[{'rank':'0'}]}                          | state.mds[0].rank: not a number: '0'
          {'mds':[{'rank':0.5}]}                          | state.mds[0].rank: not a TLA+ value: 0.5
          {'net':[[[],{'0':{}}]]}                         | state.net[0][1]: no key '0': the keys of a sequence begin with 1
          7                                               | state: expected an object, found 7
          """)
  void aStateThatNoModelStateCanMatchIsBadInput(String state, String message) throws IOException {
    var outcome = validate(afterExport(state));
    assertSays(2, json(message), outcome);
    assertSays(2, "tern: log:2: state", outcome);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'state':{}}",
        "{'action':null,'params':null,'state':null}",
        "{'state':{'mds':[{},{'lastTid':null}]}}",
        "{'ts':1}",
      })
  void aLogThatSaysNothingIsBadInput(String line) throws IOException {
    assertEquals(
        new Outcome(
            2,
            "",
            "tern: log:1: nothing to check: no line of the log has an action or a part of the state\n"),
        validate(HEAD + (line + "\n").repeat(50), "--ignore-key", "ts"));
  }

  @Test
  void aLogWithoutStepsIsBadInput() throws IOException {
    assertSays(2, "log:1: the trace has no steps", validate(HEAD));
    assertSays(2, "log:1: the trace has no steps", validate(HEAD + "{'action':'Init'}"));
    var initial = HEAD + "{'action':'Init','state':{'mds':[{'rank':0}]}}\n";
    assertSays(2, "log:1: the trace has no steps", validate(initial));
    assertSays(2, "log:1: nothing to check", validate(initial + "{}"));
  }

  private static String claiming(String violation, int revision) {
    return "{'tern':1,'model':'handover','protocol':'seed','violates':'%s','revision':%s}\n%s"
        .formatted(violation, revision, EXPORT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RestInv", "NoAssertionInv", "HandleExportCancelUnknown", "Nonsense"})
  void aViolationThatTheHeaderNamesMustOccur(String name) throws IOException {
    var text = "the header names a violation of " + name + ", but the log has none";
    assertSays(2, "log:1: " + text, validate(claiming(name, TraceHeader.REVISION)));
    assertSays(2, "log:1: " + text, validate(claiming(name, 6)));
    assertSays(0, "\nWarning: " + text, validate(claiming(name, 1)));
    assertSays(0, "\"warnings\":[\"Warning: " + text, validate(claiming(name, 1), "--json"));
  }

  @Test
  void aViolationThatCannotBeCheckedGivesAWarning() throws IOException {
    var liveness = TraceEnding.properties().iterator().next();
    assertSays(
        0, "which validate does not check", validate(claiming(liveness, TraceHeader.REVISION)));
  }

  @Test
  void theHeaderSaysNothingAboutAnotherProtocol() throws IOException {
    assertSays(0, "", validate(claiming("RestInv", TraceHeader.REVISION), "--protocol", "sound"));
  }

  @Test
  void theResultSaysHowMuchWasChecked() throws IOException {
    var same = "{'state':{'mds':[{'rank':0}]}}\n";
    var log = HEAD + "{}\n{'action':'HandleExportDiscover'}\n" + same + same + "{}\n";
    assertEquals(
        """
        log: handover (seed), 5 steps, all allowed by the kernel
          only 3 of them were checked, because the others have neither an action nor a state
          the model needs only 2 steps for this log, because a line without an action may repeat a state
        """,
        validate(log).out());
    var json = JsonMapper.shared().readTree(validate(log, "--json").out());
    assertEquals(3, json.get("checked").intValue());
    assertEquals(2, json.get("fewestSteps").intValue());
  }

  @Test
  void keysThatAreNamedAreSkipped() throws IOException {
    var log =
        """
        {'ts':'noon','tern':1,'model':'handover'}
        {'ts':1.5,'rank':{'id':null},'action':'ExportDir','params':{'ts':99999999999},\
        'state':{'ts':0.5,'mds':[{'ts':0.5,'rank':0}]}}
        """;
    assertEquals(ONE_STEP, validate(log, "--ignore-key", "ts,rank"));
    assertSays(2, "log:2: a step has no key rank; ", validate(log, "--ignore-key", "ts"));
    assertSays(2, "(to skip it, add --ignore-key ts)", validate(log));
    assertSays(
        1, "mds[0].rank: 1 vs 0", validate(log.replace(":0}", ":1}"), "--ignore-key", "ts,rank"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'action':'ExportDir','params':{'p':0}}",
        "{'params':{'d':'/'},'action':'ExportDir'}",
        "{'state':{'mds':[{'rank':1}]}}",
      })
  void aKeyOfTheModelIsNeverSkipped(String line) throws IOException {
    assertSays(
        1,
        "log:3: step 2: ",
        validate(HEAD + "{}\n" + line, "--ignore-key", "action,params,state,p,d"));
  }

  @Test
  void theFirstStateOfAnItfTraceIsNotAStep() throws IOException {
    assertEquals(ONE_STEP, validate(tern("explain", HEAD + EXPORT, "--format", "itf").out()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'action':'AuthPin'}",
        "{'action':'AuthPin','params':{'r':0,'d':'/'}}",
        "{'state':{'mds':[{'clientPins':['/']}]}}",
      })
  void aSpentBudgetIsNamed(String line) throws IOException {
    assertSays(
        1,
        " exceeds the budget MaxPins = 1; raise it with --set MaxPins=N\n",
        validate(HEAD + PIN_AND_UNPIN + line));
  }

  @Test
  void aBudgetIsNotBlamedForAStepThatIsImpossibleAnyway() throws IOException {
    var outcome = validate(HEAD + PIN_AND_UNPIN + "{'action':'AuthPin','params':{'r':1,'d':'/a'}}");
    assertSays(1, "AuthPin(r1, /a) is not enabled, because it requires ", outcome);
    assertTrue(
        !outcome.out().contains("Spend") && !outcome.out().contains("budget"), outcome.out());
  }

  @Test
  void aViolatedInvariantIsReportedEvenIfALaterStepRestoresIt() throws IOException {
    var log = finding("warned-stopped");
    var violation = "\n✗ step 18, on line 19, violates RestInv\n";
    assertSays(0, violation, validate(log));
    assertSays(0, violation, validate(log + "{'action':'PublishEpoch'}", "--set", "MaxEpochs=1"));
    assertSays(1, violation, validate(log + "{'action':'ExportFrozen'}"));
    assertSays(
        0,
        json("'violations':[{'property':'RestInv','line':19,'step':18}]"),
        validate(log, "--json"));
  }

  @Test
  void anAbortThatTheLogLeavesOpenIsReportedForSomeBehaviours() throws IOException {
    var log = finding("unknown-cancel").strip();
    var open = log.substring(0, log.lastIndexOf('\n')) + "\n{'state':{'mds':[{'rank':0}]}}";
    assertSays(0, "✗ the last step aborts on assertion HandleExportCancelUnknown", validate(log));
    assertSays(0, "\n✗ NoAssertionInv is violated in some of the behaviours", validate(open));
    assertSays(0, json("'NoAssertionInv':'violated'"), validate(open, "--json"));
  }

  @Test
  @Tag("exhaustive")
  void aLogOfSoundMustHaveAllOfTodaysRepairs() throws IOException {
    var log = Files.readString(Path.of("src/test/resources/released/client-back.ndjson"));
    assertSays(1, "step 24: HandleExportPrep(r0, r1) is not allowed", validate(log));
    assertSays(0, "(sound-FlushUnconnected-", tern("replay", log));
  }

  /// Returns the initial state of a model as a line of NDJSON, with the given action.
  private String initialState(String action) throws IOException {
    var itf = JsonMapper.shared().readTree(tern("explain", HEAD + EXPORT, "--format", "itf").out());
    var state = itf.at("/states/0").asObject().without("#meta");
    return "{'action':'%s','state':%s}\n".formatted(action, state);
  }

  @Test
  void replayReadsASetFromAnArray() throws IOException {
    var init = initialState("Init").replaceAll("\\{\"#set\":(\\[[^]]*])}", "$1");
    assertSays(0, "all allowed by the kernel", tern("replay", HEAD + init));
  }

  @Test
  void replayRejectsAnActionThatChangesNothing() throws IOException {
    var log = HEAD + initialState("Init") + initialState("ExportFrozen");
    assertSays(1, "step 1: ExportFrozen is not enabled", validate(log));
    assertSays(1, "step 1: ExportFrozen is not enabled", tern("replay", log));
  }

  @Test
  void replayNamesASpentBudget() throws IOException {
    assertSays(
        1,
        "step 3: AuthPin is not enabled, because it exceeds the budget MaxPins = 1; enabled: ",
        tern("replay", HEAD + PIN_AND_UNPIN + "{'action':'AuthPin','state':null}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay", "explain"})
  void aTraceThatIsTooLargeForTheHeapIsRefusedUnread(String command) throws IOException {
    var path = directory.resolve("sparse");
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(Runtime.getRuntime().maxMemory() / 4);
    }
    assertSays(2, "sparse is too large to read whole", MainTest.tern(command, path.toString()));
  }

  @Test
  @Tag("exhaustive")
  void kernelAndSpecAcceptTheSameLog() throws IOException {
    var log =
        afterExport("{'mds':[{'cache':{'/a':{'state':['EXPORTING']}}},{}]}")
            + "{}\n{'ts':1,'action':'HandleDiscover','state':null}\n";
    assertSays(
        0,
        "3 steps, all allowed by kernel and spec (TLC 2.18",
        tern("validate", log, "--ignore-key", "ts"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ndjson", "itf"})
  void aTraceWithCompleteStatesIsValid(String format) throws IOException {
    var trace = tern("explain", finding("lost-flush"), "--format", "itf").out();
    if (format.equals("ndjson")) {
      var itf = JsonMapper.shared().readTree(trace);
      var lines = new StringBuilder(finding("lost-flush").lines().findFirst().orElseThrow());
      for (var state : itf.get("states")) {
        lines
            .append("\n{'state':")
            .append(state.asObject().without("#meta").toString())
            .append('}');
      }
      trace = lines.toString();
    }
    assertSays(0, "all allowed by the kernel", validate(trace));
  }

  @Test
  void aLogMayBeSavedInAnyCommonForm() throws IOException {
    var log = HEAD + EXPORT;
    assertEquals(ONE_STEP, tern("validate --kernel-only", json(log).getBytes(UTF_16)));
    assertEquals(ONE_STEP, validate("\uFEFF```json\r" + log.replace('\n', '\r') + "```"));
    assertEquals(ONE_STEP, validate(log.replace("{", "\u001b[1;39m{\u001b[0m")));
    assertEquals(ONE_STEP, validate(log.replace("\n", "\u001b[0m".repeat(5_000))));
    assertEquals(ONE_STEP, validate("[" + log.replace('\n', ',') + "]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n\n", "\n" + EXPORT, "\r\n" + EXPORT + EXPORT})
  void aStepThatIsCutOffIsReportedWithItsOwnLine(String rest) throws IOException {
    assertSays(
        2,
        "log:3: the JSON is cut off",
        validate(HEAD + EXPORT + "{'action':'AuthPin','params':" + rest));
  }

  @Test
  void aFileThatEndsBeforeItsFormatIsKnownIsNotCalledEmpty() throws IOException {
    assertSays(2, "log:1: the JSON is cut off", validate("{'tern':1"));
    assertSays(2, "log:1: not a trace", validate("hello"));
    assertSays(2, "log:1: the file is empty", validate(" \n"));
  }

  @Test
  void aHugeStepIsRefused() throws IOException {
    assertSays(
        2,
        "log:2: this step is longer than 4 million characters",
        validate(afterExport("[" + "1,".repeat(2_100_000) + "1]")));
  }

  @Test
  @Tag("exhaustive")
  void theEvaluatorChecksALongLog() throws IOException {
    var outcome = tern("validate", HEAD + PIN_AND_UNPIN.repeat(1_001), "--set", "MaxPins=1001");
    assertSays(0, "2,002 steps, all allowed by kernel and spec", outcome);
    assertSays(0, "evaluator computed the spec's steps, and TLC agrees on 1,000 states", outcome);
  }

  /// The log is larger than the heap.
  @Test
  @Tag("exhaustive")
  void aLongLogFromStandardInputFailsAtItsLastLine() throws Exception {
    var run =
        TernProcess.start(
            List.of("-Xmx24m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
            List.of("validate", "-", "--kernel-only", "--set", "MaxPins=25000"));
    try (var in = run.outputWriter(UTF_8)) {
      in.write(json(HEAD));
      var steps = json(PIN_AND_UNPIN).replace("\n", " ".repeat(600) + "\n");
      for (int i = 0; i < 25_000; i++) {
        in.write(steps);
      }
      in.write(json("{'action':'AuthPin'}"));
    }
    try (var out = run.inputReader(UTF_8)) {
      assertEquals(
          "stdin:50002: step 50001: AuthPin is not enabled, because it exceeds the budget MaxPins = 25000; raise it with --set MaxPins=N",
          out.readLine());
      assertEquals(1, run.waitFor());
    }
  }
}
