package tern.checker.ceph.liveness;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.checker.binding.report.Deadline;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.codec.SmallModel;
import tern.checker.ceph.model.Manifest.Size;
import tern.checker.ceph.model.ModelFile;
import tern.checker.engine.liveness.LivenessAnswer;
import tern.checker.engine.liveness.TerminationResult;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Tests that the liveness check on the kernel's graph agrees with TLC on every model of
/// `LivenessTest`.
class KernelLivenessTest {
  private static final List<Repair> SEED = List.of();
  private static final List<Repair> SOUND = List.of(Repair.values());

  private static Model model(String name, List<Repair> repairs) {
    var file = ModelFile.find(SmallModel.SPEC.resolve("models"), name);
    var names = repairs.stream().map(repair -> Value.of(repair.toString())).toList();
    return ModelCodec.decode(file.config().with("Repairs", Value.set(names)).constants());
  }

  private static LivenessReport check(String name, List<Repair> repairs, FairSource... without) {
    var run =
        new LivenessRun(
            Set.of(without), Deadline.in(Duration.ofHours(1)), 2, LivenessRun.Progress.NONE);
    return run.of(name, "", model(name, repairs)).orElseThrow();
  }

  private static TerminationResult<Cluster, Event> ends(LivenessReport report, String property) {
    return report.liveness().ends().stream()
        .filter(each -> each.property().equals(property))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("tern.checker.ceph.spec.FairModels#allEnd")
  void everyMigrationEndsWhenEverySourceOfStepsIsFair(String model) {
    var report = check(model, SOUND);
    assertTrue(report.holds(), report.lines().toString());
  }

  @ParameterizedTest
  @MethodSource("tern.checker.ceph.spec.FairModels#twins")
  void aMigrationNeedNotEndWhenOneSourceOfStepsIsNotFair(
      String model, FairSource without, String property) {
    var report = check(model, SOUND, without);
    assertEquals(LivenessAnswer.VIOLATED, ends(report, property).answer());
    assertEquals(LivenessAnswer.HOLDS, report.liveness().rest().answer());
  }

  @ParameterizedTest
  @MethodSource("tern.checker.ceph.spec.FairModels#seeds")
  void underSeedAMigrationNeedNotEnd(String model, String property, boolean holds) {
    assertEquals(holds, ends(check(model, SEED), property).answer() == LivenessAnswer.HOLDS);
  }

  /// Pins the answers of the small models in which not everything holds, without and with repairs.
  /// Each letter is the initial of a [LivenessAnswer]: first for `RestReachable`, and then for each
  /// of [LivenessProperties.Property].
  @Test
  @Tag("exhaustive")
  void theSmallModelsHaveTheirKnownAnswers() {
    assertEquals(
        """
        attempts UUUHH HHHHH
        cancel UUUHU HHHHH
        client-recovers UHUHH HHHHH
        client-resets VVVHH HHHHH
        comes-back VHVHH HHHHH
        crossing-for-ever VVVHH HVVHH
        detour UUUHH HHHHH
        drain VHVHH HHHHH
        empty-stops VHVHH HHHHH
        late UHUHH HHHHH
        pinned VUVHU HHHHH
        queue-drained VHVHH HHHHH
        recovers-again UUUHH HHHHH
        restarts UUUHU HHHHH
        restarts-twice UHHHU HHHHH
        session-race HVVHH HVVHH
        stopping-exporter VUVHU HHHHH
        stopping-importer UUUHU HHHHH
        stopping-recovers VHHVU HHHHH
        """,
        ModelFile.upTo(SmallModel.SPEC.resolve("models"), Size.DEFAULT).stream()
            .map(ModelFile::name)
            .sorted()
            .map(name -> "%s %s %s\n".formatted(name, initials(name, SEED), initials(name, SOUND)))
            .filter(line -> !line.endsWith(" HHHHH HHHHH\n"))
            .collect(joining()));
  }

  private static String initials(String model, List<Repair> repairs) {
    return check(model, repairs).liveness().answers().stream()
        .map(answer -> answer.name().substring(0, 1))
        .collect(joining());
  }

  @Test
  void anImportOfADrainedRankRemainsWithNoFairStepEnabled() {
    var ends = ends(check("drain", SEED), "ImportEndsProp");
    var lasso = ends.lasso().orElseThrow();
    assertEquals(LivenessAnswer.VIOLATED, ends.answer());
    assertEquals(List.of(), lasso.cycle());
    var last = lasso.stem().last();
    assertTrue(
        last.steps(model("drain", SEED)).forAll(step -> FairSource.of(step.event()) == null));
    assertTrue(last.mds().values().exists(m -> !m.imports().isEmpty()));
  }

  @Test
  @Tag("exhaustive")
  void aRankThatHasLeakedAPinNeverStops() {
    assertEquals(
        LivenessAnswer.VIOLATED,
        ends(check("client-recovers-stops", SEED), "StopEndsProp").answer());
    assertEquals(
        LivenessAnswer.HOLDS, ends(check("client-recovers-stops", SOUND), "StopEndsProp").answer());
  }

  @Test
  void anAbortIsNotReportedAsAnEndlessImport() {
    var late = check("late", SEED);
    var ends = ends(late, "ImportEndsProp");
    assertEquals(LivenessAnswer.UNLESS_FAILED, ends.answer());
    assertTrue(ends.failed() > 0);
    var rest = late.liveness().rest();
    assertEquals(LivenessAnswer.UNLESS_FAILED, rest.answer());
    assertEquals(late.liveness().states(), rest.can() + rest.failed() + rest.doomed());
  }
}
