package tern.ceph.explain.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.Vector;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.explain.waiting.WaitingReport.OfWait;
import tern.ceph.explain.waiting.WaitingReport.Verdict;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.phases.PhaseMachine;
import tern.ceph.model.phases.Role;
import tern.ceph.trace.describe.Actions;
import tern.checker.engine.Step;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.report.Paper;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.testing.Sharded;

/// Checks the report in every state of six models and of all findings.
@Execution(ExecutionMode.CONCURRENT)
final class EveryStateTest {
  /// Matches Java's default text for records, collections and objects, which no report may contain.
  private static final Pattern DUMP =
      Pattern.compile(
          "\\w\\[|\\w=|@[0-9a-f]{4}|\\bnull\\b|Optional|TreeSet|TreeMap|Vector|Lambda|%|\\$");

  private static final List<ReplayedFinding> FINDINGS =
      ReplayedFinding.all(SmallModel.SPEC, Findings.of(SmallModel.SPEC));

  static List<String> models() {
    return List.of(
        "waits", "exporter-recovers", "drain", "stopping-recovers", "client-resets", "killpoints");
  }

  static List<String> findings() {
    return FINDINGS.stream().map(it -> it.finding().name()).toList();
  }

  private static Model model(String name, List<String> repairs) {
    var file = ModelFile.find(SmallModel.SPEC.resolve("models"), name);
    return ModelCodec.decode(file.changed(List.of(), repairs).constants());
  }

  private static List<Model> withoutAndWithRepairs(String name) {
    var allRepairs = Arrays.stream(Repair.values()).map(Repair::toString).toList();
    return List.of(model(name, List.of()), model(name, allRepairs));
  }

  private static List<Cluster> states(Model model) {
    var graph =
        new Explorer(2)
            .explore(
                new ClusterSystem(model),
                ClusterQuestions.all(model),
                Limits.NONE,
                ExploreProgress.NONE);
    return IntStream.range(0, graph.size()).mapToObj(graph::state).toList();
  }

  private static List<Cluster> states(ReplayedFinding finding) {
    return finding.steps().stream().map(Step::next).toList();
  }

  @ParameterizedTest
  @MethodSource("models")
  @Tag("exhaustive")
  @Sharded(3)
  void everyStateOfAModelIsReportedCorrectly(String name) {
    for (var model : withoutAndWithRepairs(name)) {
      assertReports(model, states(model));
    }
  }

  @ParameterizedTest
  @MethodSource("findings")
  @Tag("exhaustive")
  @Sharded(3)
  void everyStateOfAFindingIsReportedCorrectly(String name) {
    var finding = FINDINGS.get(findings().indexOf(name));
    assertReports(ReplayedFinding.model(SmallModel.SPEC, finding.finding()), states(finding));
  }

  private static void assertReports(Model model, List<Cluster> states) {
    var search = new WaitSearch(model, WaitSearch.MAX_STATES);
    var verdicts = new Verdicts(model);
    for (var state : states) {
      var report = new Reporter(model, TracePrefix.of(state), search).report();
      var text = WaitingText.of(report, Paper.PLAIN);
      assertFalse(DUMP.matcher(text).find(), text);
      assertTrue(text.lines().allMatch(line -> line.length() <= Paper.PLAIN.width()), text);
      if (state.isAlive()) {
        var view = ClusterView.of(model, state);
        var waits = Verdicts.waits(view);
        var fairSteps = state.enabled(model).filter(state::isOwed);
        var reported = Reports.waits(report);
        assertEquals(waits.size(), reported.size(), text);
        for (int i = 0; i < waits.size(); i++) {
          assertVerdict(
              fairSteps, verdicts.canEnd(state, waits.get(i).key()), reported.get(i), text);
        }
        assertEveryActivityIsListed(view);
        if (Stream.of("RestInv", "WaitersInv")
            .anyMatch(name -> !Invariants.named(name).holds(model, state))) {
          assertTrue(
              reported.stream().anyMatch(it -> it.ending().verdict() != Verdict.CAN_END), text);
        }
      }
    }
  }

  /// Checks that a wait is decided correctly, and comes with an enabled step or with a reason. The
  /// text of an abort names the assertion, which is its reason.
  private static void assertVerdict(
      Vector<Event> fairSteps, boolean canEnd, OfWait wait, String text) {
    var ending = wait.ending();
    assertTrue(ending.verdict() != Verdict.UNDECIDED, text);
    assertEquals(canEnd, ending.verdict() == Verdict.CAN_END, text);
    if (canEnd) {

      assertTrue(fairSteps.exists(it -> Actions.call(it).toString().equals(ending.event())), text);
    } else if (ending.verdict() != Verdict.ABORT) {
      assertFalse(wait.chain().isEmpty() || wait.chain().getLast().isEmpty(), text);
    }
  }

  /// Checks that each migration and recovery has a task, and that each task has a wait.
  private static void assertEveryActivityIsListed(ClusterView view) {
    for (var r : view.ranks()) {
      var found = new HashSet<String>();
      for (var task : PendingActivities.of(view, r)) {
        assertFalse(task.waits().isEmpty(), task.activity().subject());
        found.add(task.activity().kind() + " " + task.activity().dir());
      }
      var m = view.mds(r);
      var expected = new HashSet<String>();
      m.exports().keySet().forEach(d -> expected.add("EXPORT " + d));
      m.imports().keySet().forEach(d -> expected.add("IMPORT " + d));
      if (view.publishedState(r).isRecovering()) {
        expected.add("RECOVERY ");
      }
      if (view.runs(r) && m.recovery().resolvesPending()) {
        expected.add("RESOLVES ");
      }
      assertTrue(found.containsAll(expected), () -> expected + " is not all in " + found);
    }
  }

  @Test
  @Tag("exhaustive")
  void theCheckedStatesCoverEveryPhase() {
    var missing = new HashSet<String>();
    Role.EXPORTER.phases().forEach(phase -> missing.add("EXPORT " + phase));
    Role.IMPORTER.phases().forEach(phase -> missing.add("IMPORT " + phase));
    Role.RECOVERER.phases().forEach(phase -> missing.add("RECOVERY " + phase));
    missing.removeIf(phase -> phase.endsWith(PhaseMachine.NONE));
    for (var finding : FINDINGS) {
      missing.removeAll(
          phases(ReplayedFinding.model(SmallModel.SPEC, finding.finding()), states(finding)));
    }
    for (var name : models()) {
      for (var model : withoutAndWithRepairs(name)) {
        missing.removeAll(phases(model, states(model)));
      }
    }
    assertEquals(Set.of(), missing);
  }

  private static Set<String> phases(Model model, List<Cluster> states) {
    return states.stream()
        .filter(Cluster::isAlive)
        .flatMap(state -> Verdicts.waits(ClusterView.of(model, state)).stream())
        .map(it -> it.activity().kind() + " " + it.activity().phase())
        .collect(Collectors.toSet());
  }
}
