package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.binding.report.CaseVerdict;
import tern.binding.report.PropertyReport;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Expected;
import tern.ceph.model.file.SpecProperties;
import tern.checker.conform.Certificate;
import tern.checker.conform.Mismatch;
import tern.checker.conform.Outcome;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.tla.config.Config;
import tern.tla.tlc.Behaviour;
import tern.tla.tlc.TlcResult;
import tern.tla.trace.TraceHeader;

class ManifestCheckTest {
  private static final String BUG = "SomethingInv";
  private static final ActionCall PIN =
      new ActionCall("AuthPin", List.of(Value.of(0), Value.of("/a")));
  private static final Counts COUNTS = new Counts(10, 20, 5, 1);
  private static final List<Counterexample> NONE = List.of();
  private static final List<Counterexample> ONE =
      List.of(new Counterexample(BUG, List.of(PIN, PIN)));

  private static Case work(@Nullable Expected expected, String... reaches) {
    var model = SmallModel.of("one");
    var config =
        new Config(
            new Config.Behaviours.Specification("Spec"),
            new LinkedHashMap<>(model.constants()),
            List.of(),
            List.of(),
            false);
    return new Case(
        "one",
        "seed",
        TraceHeader.of("seed"),
        false,
        Path.of("."),
        config,
        model.model(),
        List.of(reaches),
        false,
        SpecProperties.NONE,
        expected);
  }

  private static Expected expected(long distinct, String hash, Manifest.Violation... violations) {
    return new Expected(distinct, 20, 5, hash, false, List.of(), List.of(violations));
  }

  private static Manifest.Violation known(int steps) {
    return new Manifest.Violation(BUG, steps, "1-2", "MatchCancel");
  }

  private static Outcome equal(long repeated) {
    var actions = new TreeMap<String, Long>();
    return new Outcome.Equal(new Certificate(10, 20, repeated, actions, actions, "ab"));
  }

  private record Kernel(KernelResults findings, Outcome outcome) {}

  private static CaseReport check(Case work, @Nullable TlcResult tlc, Kernel kernel) {
    var spec = SpecResults.of(tlc, 0, kernel.outcome(), TlcOnlyResults.NONE);
    return ManifestCheck.check(
        work, new CaseJob.Found(spec, kernel.findings(), List.of()), "2.18", List.of());
  }

  private static Kernel kernel(List<Counterexample> violations, Outcome outcome) {
    var actions = new TreeMap<String, Long>();
    actions.put("AuthPin", 3L);
    var findings =
        new KernelResults(
            COUNTS,
            actions,
            List.of(
                new PropertyReport(BUG, "invariant", violations.isEmpty(), 10),
                new PropertyReport("ReachNowhere", "reach", false, 0)),
            violations);
    return new Kernel(findings, outcome);
  }

  private static TlcResult tlc(tern.tla.tlc.Verdict verdict, long distinct, long generated) {
    return new TlcResult(verdict, distinct, generated, 1, 5, 2.5);
  }

  private static TlcResult tlc() {
    return tlc(new tern.tla.tlc.Verdict.Holds(), 10, 21);
  }

  private static void assertDifferent(CaseReport report, String... differences) {
    assertEquals(List.of(differences), report.differences());
    assertEquals(CaseVerdict.DIFFERENT, report.verdict());
  }

  @Test
  void aResultThatMatchesTheManifestIsAsExpected() {
    var report = check(work(expected(10, "ab"), "AuthPin"), tlc(), kernel(NONE, equal(0)));
    assertEquals(CaseVerdict.AS_EXPECTED, report.verdict());
    assertTrue(report.equal());
    assertEquals("ab", report.graphHash());
  }

  @Test
  void anExpectedViolationIsAsExpected() {
    var report = check(work(expected(10, "ab", known(2))), tlc(), kernel(ONE, equal(0)));
    assertEquals(CaseVerdict.AS_EXPECTED, report.verdict());
    assertEquals("MatchCancel", report.repair(report.violations().getFirst()));
  }

  @Test
  void everyChangedNumberIsReported() {
    assertDifferent(
        check(work(expected(11, "cd"), "AuthUnpin", "ReachNowhere"), tlc(), kernel(NONE, equal(0))),
        "distinct states: 10, but the manifest expects 11",
        "graph hash: ab, but the manifest expects cd",
        "AuthUnpin is not reached, but the manifest expects it",
        "ReachNowhere is not reached, but the manifest expects it");
  }

  @Test
  void aNewMissingOrChangedViolationIsReported() {
    assertDifferent(
        check(work(expected(10, "ab")), tlc(), kernel(ONE, equal(0))),
        "SomethingInv is violated in 2 steps, which is not expected");
    assertDifferent(
        check(work(expected(10, "ab", known(2))), tlc(), kernel(NONE, equal(0))),
        "SomethingInv is not violated, but the manifest expects a violation in 2 steps");
    assertDifferent(
        check(work(expected(10, "ab", known(3))), tlc(), kernel(ONE, equal(0))),
        "steps to violate SomethingInv: 2, but the manifest expects 3");
  }

  @Test
  void aMismatchOfSpecAndKernelIsADifference() {
    var mismatch = new Mismatch.Truth(List.of(), Value.tuple(), BUG, true, false);
    var report =
        check(work(expected(10, "ab")), tlc(), kernel(NONE, new Outcome.Different(mismatch, 7)));
    assertDifferent(report, "spec and kernel differ, after 7 equal states");
    assertEquals(mismatch, report.mismatch());
  }

  @Test
  void aMismatchStopsTlcButTheKernelIsStillChecked() {
    var mismatch = new Mismatch.Truth(List.of(), Value.tuple(), BUG, true, false);
    assertDifferent(
        check(
            work(expected(11, "ab")),
            tlc(new tern.tla.tlc.Verdict.Cancelled(), 3, 4),
            kernel(NONE, new Outcome.Different(mismatch, 7))),
        "spec and kernel differ, after 7 equal states",
        "distinct states: 10, but the manifest expects 11");
  }

  @Test
  void aTemporalPropertyHoldsOnlyIfTlcFinishes() {
    var ends =
        new Expected(
            10, 20, 5, "ab", false, List.of("EverythingEndsProp"), List.<Manifest.Violation>of());
    assertTrue(holds(check(work(ends), tlc(), kernel(NONE, equal(0)))));
    var cancelled = tlc(new tern.tla.tlc.Verdict.Cancelled(), 3, 4);
    assertFalse(holds(check(work(ends), cancelled, kernel(NONE, new Outcome.Unfinished(2)))));
  }

  private static boolean holds(CaseReport report) {
    return report.properties().stream()
        .filter(property -> property.name().equals("EverythingEndsProp"))
        .allMatch(PropertyReport::holds);
  }

  @Test
  void theCountsOfTlcAndTheKernelMustMatch() {
    assertDifferent(
        check(work(null), tlc(new tern.tla.tlc.Verdict.Holds(), 9, 21), kernel(NONE, equal(0))),
        "TLC counts 9 states, 20 transitions, depth 5, "
            + "the kernel 10 states, 20 transitions, depth 5");
  }

  @Test
  void duplicateTransitionsOfTheSpecAreCountedOnce() {
    var report =
        check(work(null), tlc(new tern.tla.tlc.Verdict.Holds(), 10, 26), kernel(NONE, equal(5)));
    assertEquals(20, Objects.requireNonNull(report.spec()).transitions());
    assertEquals(CaseVerdict.HOLDS, report.verdict());
  }

  @Test
  void withoutExpectationsAnyViolationFailsTheCheck() {
    assertEquals(CaseVerdict.VIOLATED, check(work(null), tlc(), kernel(ONE, equal(0))).verdict());
  }

  @Test
  void aViolationFoundOnlyByTlcIsADifference() {
    var behaviour =
        new Behaviour(
            List.of(
                new TraceStep(ActionCall.INIT, Value.tuple()), new TraceStep(PIN, Value.tuple())),
            null);
    var report =
        check(
            work(null),
            tlc(new tern.tla.tlc.Verdict.InvariantViolated(BUG, behaviour), 3, 4),
            kernel(NONE, equal(0)));
    assertDifferent(report, "TLC finds SomethingInv violated, but the kernel does not");
    assertEquals(List.of(PIN), report.violations().getFirst().trace());
    assertEquals(List.of(Counterexample.ofTlc(BUG, behaviour)), report.violations());
  }

  @Test
  void aLargeModelIsJudgedByTheKernelAlone() {
    var report = check(work(expected(10, ""), "AuthPin"), null, kernel(NONE, new Outcome.Alone()));
    assertEquals(CaseVerdict.AS_EXPECTED, report.verdict());
    assertNull(report.spec());
    assertDifferent(
        check(work(expected(11, "")), null, kernel(NONE, new Outcome.Alone())),
        "distinct states: 10, but the manifest expects 11");
  }

  @Test
  void aCheckThatRunsOutOfTimeIsUnfinished() {
    assertEquals(
        CaseVerdict.UNFINISHED,
        check(
                work(expected(10, "ab")),
                tlc(new tern.tla.tlc.Verdict.Cancelled(), 3, 4),
                kernel(NONE, new Outcome.Unfinished(2)))
            .verdict());
  }
}
