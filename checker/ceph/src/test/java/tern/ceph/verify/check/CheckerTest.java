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

  private static CaseReport check(Case work, Duration time) {
    return check(work, new TlcUse.Uncached(), time);
  }

  private static CaseReport check(Case work, TlcUse use, Duration time) {
    try (var progress = new StatusLine()) {
      return new Checker(TlcJar.bundled(), use, 1, Long.MAX_VALUE, Deadline.in(time), progress)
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
    var changed =
        new Case(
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
    var report = check(changed, use, hour);
    assertFalse(report.cached());
    assertNotNull(report.mismatch());
    assertTrue(check(work, use, hour).cached());
  }

  private static int parallel(TlcUse use, long mebibytes) {
    try (var progress = new StatusLine()) {
      var deadline = Deadline.in(Duration.ZERO);
      return new Checker(TlcJar.bundled(), use, 16, mebibytes << 20, deadline, progress).parallel();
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
