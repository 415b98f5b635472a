package tern.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.verify.liveness.FairSource;
import tern.testing.Sharded;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.Verdict;

/// Tests with TLC that the liveness properties hold on small models, and that each fairness
/// assumption is necessary.
class LivenessTest {
  private static final List<String> ENDS =
      List.of("ExportEndsProp", "ImportEndsProp", "RecoveryEndsProp", "StopEndsProp");

  private static final TlcPool TLC = new TlcPool(TlcJar.bundled());

  @AfterAll
  static void close() {
    TLC.close();
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @MethodSource("tern.ceph.spec.FairModels#allEnd")
  @Tag("exhaustive")
  @Sharded(4)
  void everyMigrationEndsWhenEverySourceOfStepsIsFair(String model) {
    assertEquals(new Verdict.Holds(), check(model, "FairSpec", ENDS).verdict());
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @MethodSource("tern.ceph.spec.FairModels#oneUnfairSource")
  @Tag("exhaustive")
  @Sharded(4)
  void aMigrationNeedNotEndWhenOneSourceOfStepsIsNotFair(
      String model, FairSource without, String property) {
    var verdict = check(model, FairModels.specWithout(without), List.of(property)).verdict();
    assertInstanceOf(Verdict.TemporalViolated.class, verdict);
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @MethodSource("tern.ceph.spec.FairModels#seeds")
  @Tag("exhaustive")
  @Sharded(4)
  void underSeedAMigrationNeedNotEnd(String model, String property, boolean holds) {
    var config =
        Specs.model(model)
            .config()
            .over(new Config.Behaviours.Specification("FairSpec"))
            .checking(List.of(), List.of(property));
    var verdict = run(config).verdict();
    assertEquals(holds, verdict instanceof Verdict.Holds, verdict.toString());
    assertEquals(!holds, verdict instanceof Verdict.TemporalViolated, verdict.toString());
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  void migrationRefinesOwnership() {
    assertEquals(
        new Verdict.Holds(), check("bystander", "Spec", List.of("OwnershipProp")).verdict());
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  void anImporterThatDoesNotWaitForItsJournalBreaksOwnership() {
    var verdict = check("bystander", "WithoutWaiting", List.of("OwnershipProp")).verdict();
    assertInstanceOf(Verdict.StepPropertyViolated.class, verdict);
  }

  private static TlcResult check(String model, String behaviours, List<String> properties) {
    var config =
        Specs.sound(Specs.model(model))
            .over(new Config.Behaviours.Specification(behaviours))
            .checking(List.of(), properties);
    return run(config);
  }

  private static TlcResult run(Config config) {
    try (var run = TLC.start(Specs.spec("Liveness", config), 1, _ -> {})) {
      return run.await();
    }
  }
}
