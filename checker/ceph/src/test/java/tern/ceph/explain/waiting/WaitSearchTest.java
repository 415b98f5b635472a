package tern.ceph.explain.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.ceph.codec.SmallModel;
import tern.ceph.explain.waiting.WaitingReport.OfWait;
import tern.ceph.explain.waiting.WaitingReport.Verdict;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.checker.engine.Path;
import tern.engine.report.Paper;
import tern.kernel.cluster.Cluster;

/// Checks the verdicts that cannot be seen from the present state alone, and the state limit.
final class WaitSearchTest {
  private static ReplayedFinding finding(String name) {
    var finding =
        Findings.of(SmallModel.SPEC).all().stream()
            .filter(it -> it.name().equals(name))
            .findFirst()
            .orElseThrow();
    var model = ReplayedFinding.model(SmallModel.SPEC, finding);
    return ReplayedFinding.read(SmallModel.SPEC.resolve("findings"), finding, model);
  }

  private static WaitingReport report(ReplayedFinding witness, int step, int limit) {
    var model = ReplayedFinding.model(SmallModel.SPEC, witness.finding());
    var history = TracePrefix.of(new Path<>(Cluster.initial(model), witness.steps()), step);
    return new Reporter(model, history, new WaitSearch(model, limit)).report();
  }

  /// Returns the last wait of the first task of a kind at a rank.
  private static OfWait waitOf(WaitingReport report, int rank, String kind) {
    var tasks = report.ranks().get(rank).activities().stream();
    return tasks.filter(it -> it.kind().equals(kind)).findFirst().orElseThrow().waits().getLast();
  }

  /// In each of these states steps are still enabled, and no order of them ends the wait.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crossed-requests | 0 | import |  6 |  9 | DEADLOCK | r1's reply to r0 waits for /b to unfreeze
          crossed-requests | 1 | import |  8 |  9 | DEADLOCK | r0's reply to r1 waits for /a to unfreeze
          crossed-requests | 0 | export |  9 |  9 | DEADLOCK | r0's reply to r1 waits for /a to unfreeze
          cancelled-other  | 0 | export | 39 | 42 | STUCK   | r1 will never reply
          lost-flush       | 0 | export | 10 | 10 | STUCK   | c1 never acks the flush
          lost-flush       | 1 | import | 10 | 10 | STUCK   | c1 never acks the flush
          """)
  @Tag("exhaustive")
  void aWaitIsStuckBeforeTheClusterComesToRest(
      String name, int rank, String kind, int first, int last, Verdict verdict, String reason) {
    var finding = finding(name);
    for (int step = first; step <= last; step++) {
      var wait = waitOf(report(finding, step, WaitSearch.MAX_STATES), rank, kind);
      assertEquals(verdict, wait.ending().verdict(), wait::toString);
      assertTrue(wait.chain().getLast().contains(reason), wait::toString);
    }
  }

  @Test
  void aDeadlockThatIsInevitableNamesTheStepsThatCompleteIt() {
    var wait = waitOf(report(finding("crossed-requests"), 9, WaitSearch.MAX_STATES), 0, "export");
    assertEquals(
        "if the trace continues with step 10 HandleExportDiscoverAck(r1, r0), then:",
        wait.chain().getFirst());
    assertEquals(List.of("r0", "r1"), wait.ending().cycle());
  }

  @Test
  void aWaitThatOnlyAnAbortEndsNamesTheAssertion() {
    var ending =
        waitOf(report(finding("cancelled-prep"), 38, WaitSearch.MAX_STATES), 0, "export").ending();
    assertEquals(Verdict.ABORT, ending.verdict());
    assertEquals(
        "only an abort ends the wait: r1 fails the assertion HandleExportPrepEntry", ending.text());
  }

  @Test
  void aSearchThatReachesItsLimitIsUndecided() {
    var report = report(finding("crossed-requests"), 6, 3);
    var ending = waitOf(report, 0, "import").ending();
    assertEquals(Verdict.UNDECIDED, ending.verdict());
    assertEquals("could not decide: the search reached its limit of 3 states", ending.text());
    assertTrue(WaitingJson.of("m", "seed", report).contains("\"verdict\":\"undecided\""));
    assertTrue(WaitingText.of(report, Paper.PLAIN).endsWith("could not be decided.\n"));
  }
}
