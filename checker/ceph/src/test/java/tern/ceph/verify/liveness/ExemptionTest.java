package tern.ceph.verify.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Path;
import tern.engine.liveness.Lasso;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.importing.Import;

/// Tests that a liveness verdict names an exempt wait, and never takes a hang for one.
final class ExemptionTest {
  private static final List<Repair> SEED = List.of();
  private static final List<Repair> SOUND = List.of(Repair.values());

  private static List<Lasso<Cluster, Event>> lassos(LivenessReport report) {
    var lassos = report.liveness().ends().stream().flatMap(it -> it.lasso().stream()).toList();
    assertFalse(lassos.isEmpty());
    return lassos;
  }

  private static String joined(List<String> lines) {
    return String.join(" ", lines).replaceAll("\\s+", " ");
  }

  private static String ending(LivenessReport report, Cluster last) {
    var model = report.story().model();
    var words = new EndingWords(model, Set.of());
    return joined(
        words.meaning(LivenessProperties.tasks(model, last), new Path<>(last, List.of()), 0));
  }

  private static void assertNames(String model, String remedy) {
    var report = KernelLivenessTest.check(model, SOUND);
    var words = remedy + ". " + Exemption.CAVEAT;
    for (var lasso : lassos(report)) {
      assertTrue(report.story().exemptWait(lasso).orElseThrow().endsWith(remedy + "."));
      assertTrue(ending(report, lasso.stem().last()).contains(words));
    }
    assertTrue(joined(report.lines()).contains(words));
    assertTrue(joined(LivenessReport.table(List.of(report))).contains(words));
    assertFalse(report.json().findValues("exemptWait").isEmpty());
    assertFalse(report.holds());
  }

  private static void assertNamesNone(LivenessReport report) {
    for (var lasso : lassos(report)) {
      assertFalse(ending(report, lasso.stem().last()).contains("exempt"));
    }
    assertFalse(joined(report.lines()).contains("exempts"));
    assertTrue(report.json().findValues("exemptWait").isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "client-dies, with MaxStandbys = 1",
    "session-race, when a new client connects (mds_inject_migrator_session_race)"
  })
  void aVerdictNamesItsExemptWait(String model, String remedy) {
    assertNames(model, remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "crossing-for-ever, 'by FindStaleExportFreeze, which is not assumed fair'",
    "two-fail, with MaxStandbys = 2"
  })
  @Tag("exhaustive")
  void aVerdictOnALargerModelNamesItsExemptWait(String model, String remedy) {
    assertNames(model, remedy);
  }

  @Test
  void aHangIsNotExempt() {
    assertNamesNone(KernelLivenessTest.check("drain", SEED));
  }

  @ParameterizedTest
  @CsvSource({"crossing-for-ever", "client-resets", "stopping-recovers"})
  @Tag("exhaustive")
  void aHangInALargerModelIsNotExempt(String model) {
    assertNamesNone(KernelLivenessTest.check(model, SEED));
  }

  @Test
  void aWaitForAnUnfairStepIsNotExempt() {
    assertNamesNone(KernelLivenessTest.check("client-dies", SOUND, FairSource.CHANNELS));
  }

  @Test
  void aHangBesideAnExemptWaitIsToldApart() {
    var report = KernelLivenessTest.check("session-race", SOUND);
    var waiting = lassos(report).getFirst().stem().last();
    // No exporter knows of this import, so nothing can end it.
    var leaked = new Import.Discovering(new Rank(1), 1);
    var both = waiting.rank(Rank.ROOT).withImports(TreeMap.of(Dir.ROOT, leaked));

    var ending = ending(report, waiting.withMds(waiting.mds().put(Rank.ROOT, both)));

    assertTrue(ending.contains("exempts a wait for a client to connect"), ending);
    assertTrue(
        ending.contains("does not explain why r0's import of / from r1 (attempt 1) never ends."),
        ending);
  }

  @Test
  void theNamedBudgetLetsTheTraceGoOn() {
    var report = KernelLivenessTest.check("client-dies", SOUND);
    var model = report.story().model();
    var raised = model.within(model.bounds().with(Kind.STANDBYS, 1));
    var lasso = lassos(report).getFirst();
    var state = Cluster.initial(raised);
    for (var step : lasso.stem().steps()) {
      state = state.steps(raised).find(it -> it.event().equals(step.event())).get().next();
    }

    assertEquals(
        Exemption.of(model, lasso.stem().last(), lasso.obligation()).orElseThrow().remedied(),
        state);
    assertFalse(QuiescenceSearch.canEnd(model, lasso.stem().last(), lasso.obligation()));
  }
}
