package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.ceph.replay.SharedTlc.TLC;

import io.vavr.collection.TreeSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.fuzz.LazyWalk;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.replay.ReplayPath.Kind;
import tern.ceph.replay.Walks.NewStep;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.support.UserError;

/// Tests that the replay finds, shrinks and reports a mismatch. The kernel gets another repair or
/// budget than the spec.
@ResourceLock(SharedTlc.LOCK)
final class ReplayFailureTest {
  private static final ReplayModel CANCEL = ReplayModel.named("cancel", Protocol.SEED);

  private static ReplayPath start(Model kernel) {
    return new ReplayPath(
        "a test", new ReplayModel(CANCEL.config(), kernel), List.of(), Kind.STRICT);
  }

  private static Model withExports(int exports) {
    var model = CANCEL.kernel();
    var budget = model.bounds().with(Budget.Kind.EXPORTS, exports);
    return Model.of(model.shape(), budget, model.repairs());
  }

  @Test
  void aLongFailingPathShrinksAndIsReportedWithItsFieldsAndPlaces() {
    var repaired = start(CANCEL.kernel().repairedBy(TreeSet.of(Repair.IgnoreUnknownCancel)));
    var failing =
        LongStream.range(0, 5_000)
            .mapToObj(seed -> start(CANCEL.kernel()).continued(seed, 30).steps())
            .filter(it -> it.size() > 9 && it.getLast() instanceof Event.HandleExportCancel)
            .flatMap(it -> PathShrinker.mismatch(repaired.with(it, Kind.STEPS_ONLY)).stream())
            .findFirst()
            .orElseThrow();

    var mismatch = PathShrinker.shrunk(failing);

    var report = new FailureReport(mismatch);
    var lines = report.beginning().lines().toList();
    assertEquals(
        "Step 7, HandleExportCancel(r1, r0), leads to different states:", lines.getFirst());
    assertEquals(
        "  mds[1].assertion: \"HandleExportCancelUnknown\" in the spec, \"\" in the kernel",
        lines.get(1));
    assertTrue(
        report
            .beginning()
            .matches(
                "(?s).*\n  spec:   HandleExportCancel, spec/\\w+.tla:\\d+"
                    + "\n  kernel: handleExportCancel, importing/Abandon.java:\\d+"),
        report.beginning());
    var diagram = report.diagram("ReplayFailureTest");
    assertTrue(diagram.contains("●") && diagram.contains("ExportDir(r0, /a, r1)"), diagram);
    var saved = PathFile.read(Path.of("target/ReplayFailureTest.paths")).getFirst();
    assertEquals(mismatch.path.steps(), saved.steps());
    assertEquals(CANCEL.kernel(), saved.model().kernel());
  }

  @Test
  void aNewStepAndItsSuccessorsAreComparedFromTheKernelsState() {
    var model = CANCEL.kernel().repairedBy(TreeSet.of(Repair.IgnoreUnknownCancel));
    var finding = SmallModel.SPEC.resolve("findings/unknown-cancel.ndjson");
    var steps = Counterexamples.read(finding, Protocol.SEED, Kind.STRICT).steps();
    var path = start(model).with(steps, Kind.STRICT);
    var harmless = newStep(path, steps.size() - 2);

    Replay.compare(new Walks(List.of(harmless)));

    for (var step : List.of(harmless.toInspect(), newStep(path, steps.size() - 1))) {
      var failure = assertThrows(Mismatch.class, () -> Replay.compare(new Walks(List.of(step))));
      assertEquals("HandleExportCancel", failure.subject);
      assertEquals(steps, failure.path.steps());
    }
  }

  private static NewStep newStep(ReplayPath path, int index) {
    var earlier = path.steps().subList(0, index);
    var model = path.model().kernel();
    var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(0));
    earlier.forEach(walk::take);
    return new NewStep(
        path.with(earlier, Kind.STRICT),
        walk.state(),
        path.steps().get(index),
        /* inspected= */ false);
  }

  @Test
  void differentInitialStatesAreAMismatch() {
    var failure = assertThrows(Mismatch.class, () -> SideBySide.replay(start(withExports(9))));
    assertTrue(
        String.valueOf(failure.getMessage()).contains("budget.exports: "), failure::getMessage);
  }

  @Test
  void aStepThatOnlyOneSideAllowsIsFoundAtTheEndOfAPath() {
    var model = CANCEL.kernel();
    var shape = model.shape();
    var withoutExports =
        Shape.plain(shape.ranks(), shape.parent(), shape.owner(), shape.holds(), TreeSet.empty())
            .withCaps(shape.caps());
    var mayNotExport = Model.of(withoutExports, model.bounds(), model.repairs());
    var failure = assertThrows(Mismatch.class, () -> SideBySide.replay(start(mayNotExport)));
    assertTrue(
        String.valueOf(failure.getMessage())
            .startsWith("Step 1, ExportDir(r0, /a, r1), is enabled "),
        failure::getMessage);
  }

  @Test
  void aStoredStepThatIsNoLongerEnabledFailsWithItsLine(@TempDir Path directory)
      throws IOException {
    var constants = String.join("\n", CANCEL.assignments());
    var file =
        Files.writeString(
            directory.resolve("a.paths"), "ExportDir(r0, /a, r1) ExportFrozen(r0)\n" + constants);
    var failure =
        assertThrows(AssertionError.class, () -> SideBySide.replay(PathFile.read(file).getFirst()));
    assertEquals(
        "Step 2, ExportFrozen(r0), is enabled neither in the spec nor in the kernel."
            + " Correct or replace the path at %s:1.".formatted(file),
        failure.getMessage());
  }

  @Test
  void anUnknownActionIsRefusedWithItsLine(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("a.paths"), "# A comment\nExplode(r0)\n");
    var failure = assertThrows(UserError.class, () -> PathFile.read(file));
    assertEquals(file + ":2: Explode(r0): no such event: Explode", failure.getMessage());
  }

  @Test
  @Tag("exhaustive")
  void everyActionAndPropertyHasAPlaceOnBothSides() {
    var outline = TLC.on(CANCEL).outline();
    var actions = new EventCodec().names().keySet().stream();
    var properties = Invariants.all().map(Property::name).toJavaStream();
    for (var name : Stream.concat(actions, Stream.concat(properties, Stream.of("Init"))).toList()) {
      assertTrue(Places.inSpec(outline, name).contains(".tla:"), name);
      assertFalse(Places.inKernel(name).isEmpty(), name);
    }
  }

  @Test
  void aDifferenceInASplicedStateShrinksToThePartThatItNeeds() {
    var model = start(CANCEL.kernel().repairedBy(TreeSet.of(Repair.IgnoreUnknownCancel))).model();
    var finding = SmallModel.SPEC.resolve("findings/unknown-cancel.ndjson");
    var path = Counterexamples.read(finding, Protocol.SEED, Kind.STRICT);
    var last = newStep(path, path.steps().size() - 1);
    var initial = Cluster.initial(model.kernel());
    var harmless =
        new SplicedCase(model, initial, last.event(), SplicedCase.Extent.STEP)
            .with(it -> ((Cluster) it).withMds(initial.mds().mapValues(m -> m.withLastTid(7))));
    var codec = ClusterCodec.remembering();
    assertEquals(SplicedCase.Result.COMPARED, harmless.compare(codec));

    var failing = harmless.with(it -> ((Cluster) it).withNet(last.before().net()));

    var report = assertThrows(AssertionError.class, () -> failing.compare(codec)).toString();
    assertTrue(
        report.matches(
            "(?s).*HandleExportCancel.*may be unreachable.* 1 replaced part.*net\\[0].*"),
        report);
    assertFalse(report.contains("lastTid"), report);
  }
}
