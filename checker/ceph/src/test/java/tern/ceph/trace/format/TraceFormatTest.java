package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.report.TraceConclusion;
import tern.ceph.TraceRun;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.shrink.Causality;
import tern.engine.report.Paper;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.json.JsonMapper;

/// Reads each format that is meant for another tool the way that tool does.
final class TraceFormatTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Path TRACES =
      SmallModel.SPEC.resolveSibling("checker/ceph/src/test/resources/traces");
  private static final ModelFile CANCEL =
      ModelFile.find(SmallModel.SPEC.resolve("models"), "cancel");

  @TempDir private Path directory = Path.of("");

  /// Returns the trace in a test resource, with its outcome.
  private static ExplainedTrace account(String file) {
    var model = ModelCodec.decode(CANCEL.config().constants());
    Trace trace = TraceFile.read(TRACES.resolve(file));
    ValuePath behaviour = TraceReplay.run(trace, new KernelMachine(model)).behaviour();
    TraceConclusion ending =
        TraceConclusions.of(model, behaviour, TraceConclusions.Repairs.NONE, "The end.");
    return new ExplainedTrace(trace.head(), CANCEL.config(), behaviour, List.of(), ending);
  }

  @Test
  void anItfTraceRecordsItsOrigin() {
    ExplainedTrace account = account("cancel-unknown.ndjson");
    String itf = TraceFormat.ITF.text(account, "", Paper.PLAIN);
    assertTrue(itf.contains("\"lastTid\":{\"#bigint\":\"1\"}"), "as Apalache has integers");
    Trace read = TraceFile.parse("t", itf);
    assertEquals(account.head().withEnding(account.ending().headline()), read.head());
    assertEquals(account.behaviour().last(), read.steps().getLast().state());
  }

  @Test
  void theParserOfAShiVizLogFindsEveryStepAndTheClocksOrderThem() {
    ExplainedTrace account = account("cancel-unknown.ndjson");
    List<String> lines = TraceFormat.SHIVIZ.text(account, "", Paper.PLAIN).lines().toList();
    assertEquals("", lines.get(1), "one execution, so nothing separates several");
    Pattern parser = Pattern.compile(lines.getFirst());
    List<Map<String, Integer>> clocks = new ArrayList<>();
    Map<String, Integer> own = new TreeMap<>();
    Matcher entry = parser.matcher(String.join("\n", lines.subList(2, lines.size())));
    while (entry.find()) {
      Map<String, Integer> clock = new TreeMap<>();
      JSON.readTree(entry.group("clock"))
          .properties()
          .forEach(node -> clock.put(node.getKey(), node.getValue().intValue()));
      assertEquals(own.merge(entry.group("host"), 1, Integer::sum), clock.get(entry.group("host")));
      assertEquals(
          String.valueOf(account.behaviour().moves().get(clocks.size()).call()),
          entry.group("event"));
      clocks.add(clock);
    }
    assertOrdered(Causality.of(KernelMachine.path(account.behaviour())), clocks);
  }

  private static void assertOrdered(Causality causality, List<Map<String, Integer>> clocks) {
    assertEquals(causality.steps(), clocks.size());
    for (int i = 0; i < clocks.size(); i++) {
      for (int j = i; j < clocks.size(); j++) {
        Map<String, Integer> later = clocks.get(j);
        boolean below =
            clocks.get(i).entrySet().stream()
                .allMatch(node -> later.getOrDefault(node.getKey(), 0) >= node.getValue());
        assertEquals(causality.isBefore(i + 1, j + 1), below);
      }
    }
  }

  @Test
  @Tag("exhaustive")
  void tlcFindsTheViolationOfATraceModuleAgain() throws Exception {
    ExplainedTrace account = account("cancel-unknown.ndjson");
    String report = tlc(account);
    assertTrue(report.contains("Invariant NoAssertionInv is violated"), report);
    assertTrue(report.contains("State 8:") && !report.contains("State 9:"), report);
    Trace again = TraceFile.parse("t", report);
    assertEquals(
        account.behaviour().last(), again.steps().getLast().state(), "the states are the same");
  }

  @Test
  @Tag("exhaustive")
  void tlcGetsToTheEndOfATraceInWhichNothingIsWrong() throws Exception {
    String report = tlc(account("declined-prep.ndjson"));
    assertTrue(report.contains("Invariant TraceUnfinished is violated"), report);
  }

  @Test
  @Tag("exhaustive")
  void tlcFindsNothingWhereTheSpecDoesNotAllowTheTrace() throws Exception {
    ExplainedTrace account = account("cancel-unknown.ndjson");
    List<ValuePath.Move> moves = new ArrayList<>(account.behaviour().moves());
    moves.remove(1); // without the waiter the freeze is not stale
    String report =
        tlc(
            new ExplainedTrace(
                account.head(),
                account.config(),
                new ValuePath(account.behaviour().initial(), moves),
                List.of(),
                account.ending()));
    assertTrue(report.contains("No error has been found"), report);
  }

  private String tlc(ExplainedTrace account) throws IOException, InterruptedException {
    return TraceRun.tlc(account, "K1", directory, SmallModel.SPEC);
  }
}
