package tern.ceph.verify.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.binding.report.Deadline;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.claims.Established;
import tern.ceph.model.file.Manifest.Size;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.SpecProperties;
import tern.checker.value.Value;
import tern.engine.liveness.LivenessAnswer;
import tern.engine.liveness.QuiescenceResult;
import tern.engine.liveness.TerminationResult;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.TraceHeader;

/// Tests that the liveness check on the kernel's graph agrees with TLC on every model of
/// `LivenessTest`.
class KernelLivenessTest {
  private static final List<Repair> SEED = List.of();
  private static final List<Repair> SOUND = List.of(Repair.values());

  private static final Path KNOWN_ANSWERS =
      SmallModel.SPEC.resolveSibling("checker/ceph/src/test/resources/liveness/known-answers.csv");

  private static Model model(String name, List<Repair> repairs) {
    var file = ModelFile.find(SmallModel.SPEC.resolve("models"), name);
    var names = repairs.stream().map(repair -> Value.of(repair.toString())).toList();
    return ModelCodec.decode(file.config().with("Repairs", Value.set(names)).constants());
  }

  static LivenessReport check(String name, List<Repair> repairs, FairSource... without) {
    var run =
        new LivenessRun(
            Set.of(without), Deadline.in(Duration.ofHours(1)), 2, LivenessRun.Progress.NONE);
    var model = model(name, repairs);
    var start =
        Established.nothing(
            TraceHeader.UNKNOWN, model, TraceEnding.properties(), SpecProperties.NONE);
    return run.of(name, model, start).orElseThrow();
  }

  private static TerminationResult<Cluster, Event> ends(LivenessReport report, String property) {
    return report.liveness().ends().stream()
        .filter(each -> each.property().equals(property))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("tern.ceph.spec.FairModels#allEnd")
  void everyMigrationEndsWhenEverySourceOfStepsIsFair(String model) {
    var report = check(model, SOUND);
    assertTrue(report.holds(), report.lines().toString());
  }

  @ParameterizedTest
  @MethodSource("tern.ceph.spec.FairModels#oneUnfairSource")
  void aMigrationNeedNotEndWhenOneSourceOfStepsIsNotFair(
      String model, FairSource without, String property) {
    var report = check(model, SOUND, without);
    assertEquals(LivenessAnswer.VIOLATED, ends(report, property).answer());
    assertEquals(LivenessAnswer.HOLDS, report.liveness().rest().answer());
  }

  @ParameterizedTest
  @MethodSource("tern.ceph.spec.FairModels#seeds")
  void underSeedAMigrationNeedNotEnd(String model, String property, boolean holds) {
    assertEquals(holds, ends(check(model, SEED), property).answer() == LivenessAnswer.HOLDS);
  }

  /// Pins the answers of the small models, without and with repairs. A property that
  /// `known-answers.csv` does not list must hold.
  @Test
  @Tag("exhaustive")
  void theSmallModelsHaveTheirKnownAnswers() throws IOException {
    var rows = new ArrayList<>(List.of("model,protocol,property,answer"));
    for (var file : ModelFile.upTo(SmallModel.SPEC.resolve("models"), Size.DEFAULT)) {
      rows.addAll(exceptions(file.name(), "seed", SEED));
      rows.addAll(exceptions(file.name(), "sound", SOUND));
    }
    assertIterableEquals(Files.readAllLines(KNOWN_ANSWERS), rows);
  }

  /// Returns a row of `known-answers.csv` for each property whose answer is not `HOLDS`.
  private static List<String> exceptions(String model, String protocol, List<Repair> repairs) {
    var liveness = check(model, repairs).liveness();
    var answers = new LinkedHashMap<String, LivenessAnswer>();
    answers.put(QuiescenceResult.PROPERTY, liveness.rest().answer());
    liveness.ends().forEach(it -> answers.put(it.property(), it.answer()));
    return answers.entrySet().stream()
        .filter(it -> it.getValue() != LivenessAnswer.HOLDS)
        .map(it -> String.join(",", model, protocol, it.getKey(), it.getValue().name()))
        .toList();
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
    assertEquals(late.liveness().states(), rest.canRest() + rest.failed() + rest.doomed());
  }
}
