package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeSet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.report.CaseVerdict;
import tern.binding.report.Deadline;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.SpecProperties;
import tern.kernel.KillPoint;
import tern.support.StatusLine;
import tern.tla.tlc.TlcJar;

class CheckerTest {
  /// Returns a case of the protocol `seed` that is marked as if every property were expected to
  /// hold.
  private static Case supposedlySound(String model) {
    var wanted =
        new CaseList.Wanted(List.of(model), false, false, Protocol.SEED, List.of(), List.of());
    var seed = CaseList.of(SmallModel.SPEC, wanted).getFirst();
    return new Case(
        seed.model(),
        seed.protocol(),
        seed.head(),
        true,
        seed.spec(),
        seed.config(),
        seed.kernel(),
        List.of(),
        false,
        SpecProperties.NONE,
        null);
  }

  /// Returns a case whose kernel differs from the spec.
  private static Case withKillPoint(Case work) {
    return new Case(
        work.model(),
        work.protocol(),
        work.head(),
        work.sound(),
        work.spec(),
        work.config(),
        work.kernel().killingAt(TreeSet.of(KillPoint.ExportLocked)),
        List.of(),
        false,
        SpecProperties.NONE,
        null);
  }

  private static CaseReport check(Case work, Duration time) {
    return check(work, new TlcUse.Uncached(), time);
  }

  private static CaseReport check(Case work, TlcUse use, Duration time) {
    try (var progress = new StatusLine()) {
      return new Checker(
              TlcJar.bundled(), use, false, 1, Long.MAX_VALUE, Deadline.in(time), progress)
          .check(List.of(work), _ -> {})
          .getFirst();
    }
  }

  @Test
  @Tag("exhaustive")
  void aViolationEndsTlcButNotTheComparison() {
    var report = check(supposedlySound("cancel"), Duration.ofHours(1));
    var spec = Objects.requireNonNull(report.spec());
    assertTrue(spec.distinct() < report.kernel().distinct());
    assertTrue(report.equal());
    assertEquals(List.of(), report.differences());
    assertEquals(CaseVerdict.VIOLATED, report.verdict());
  }

  @Test
  @Tag("exhaustive")
  void aKernelThatDiffersFromTheCachedGraphIsComparedWithTlcAgain(@TempDir Path directory) {
    var use = new TlcUse.Cached(new TlcCache(directory), false);
    var work = supposedlySound("client");
    var hour = Duration.ofHours(1);
    assertFalse(check(work, use, hour).cached());
    var report = check(withKillPoint(work), use, hour);
    assertFalse(report.cached());
    assertNotNull(report.mismatch());
    assertTrue(check(work, use, hour).cached());
  }

  private static CaseReport evaluate(Case work, @Nullable EvaluatorPool evaluators) {
    var deadline = Deadline.in(Duration.ofHours(1));
    try (var progress = new StatusLine();
        var tlc = SpecJob.pool(TlcJar.bundled(), List.of(work), 1)) {
      var spec = SpecJob.checking(work, tlc, evaluators, deadline);
      var job = new CaseJob(work, spec, 1, deadline, new ProgressLine(progress, 1, 1));
      var found = job.run(new TlcUse.Uncached(), TlcInputs.of(TlcJar.bundled()));
      return ManifestCheck.check(work, found, "", List.of());
    }
  }

  @Test
  @Tag("exhaustive")
  void theEvaluatorHasTheHashesAndTheDifferenceOfTlc() {
    var wanted =
        new CaseList.Wanted(
            List.of("client", "restarts-twice"), false, false, null, List.of(), List.of());
    var cases = CaseList.of(SmallModel.SPEC, wanted);
    try (var evaluators = new EvaluatorPool(TlcJar.bundled(), Long.MAX_VALUE)) {
      for (var work : cases) {
        var report = evaluate(work, evaluators);
        assertEquals(CaseVerdict.AS_EXPECTED, report.verdict(), report.differences()::toString);
        assertTrue(report.equal() && report.sample() >= Math.min(100, report.kernel().distinct()));
      }
      var changed = withKillPoint(cases.getFirst());
      var mismatch = Objects.requireNonNull(evaluate(changed, evaluators).mismatch());
      assertEquals(evaluate(changed, /* evaluators= */ null).mismatch(), mismatch);
    }
  }

  private static int parallel(TlcUse use, long mebibytes) {
    try (var progress = new StatusLine()) {
      var deadline = Deadline.in(Duration.ZERO);
      return new Checker(TlcJar.bundled(), use, false, 16, mebibytes << 20, deadline, progress)
          .parallel();
    }
  }

  @Test
  void eachCaseThatRunsTlcNeedsACoreAndOneGibibyte() {
    assertEquals(1, parallel(new TlcUse.Uncached(), 512));
    assertEquals(4, parallel(new TlcUse.Uncached(), 4_500));
    assertEquals(16, parallel(new TlcUse.Uncached(), 64_000));
    assertEquals(16, parallel(new TlcUse.Never(), 512));
  }

  @Test
  void aComparisonThatRunsOutOfTimeIsUnfinished() {
    var report = check(supposedlySound("cancel"), Duration.ZERO);
    assertEquals(CaseVerdict.UNFINISHED, report.verdict());
    assertTrue(!report.equal());
  }
}
