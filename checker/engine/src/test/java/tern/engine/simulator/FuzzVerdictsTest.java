package tern.engine.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.harness.Fuzz;
import tern.harness.StateMachine;
import tern.testing.TestSeed;

/// A fuzzing run passes only what it has checked, and says when it could not fail.
@Tag("seeded")
class FuzzVerdictsTest {
  private record Counter(int last) implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      return n < last ? List.of(new Step<>("Next", n + 1)) : List.of();
    }
  }

  private static Fuzz<Integer, String> counter(int last) {
    return Fuzz.of(new Counter(last)).seed(1).steps(20).events(500);
  }

  @Test
  void aPassCountsTheWalksThatWereCutOff() {
    var result = counter(21).always("Small", n -> n <= 20).requireHolds();
    assertEquals(List.of(), result.warnings());
    assertTrue(
        result.toString().matches("(?s)Cut off after 20 steps: (\\d+) of \\d+ walks; .*"),
        result::toString);
    assertEquals(List.of(), counter(20).always("Small", n -> n <= 20).run().notes());
  }

  @Test
  void aReplayFailsForAViolationBeforeItsLastStep() {
    var schedule = counter(5).always("NotOne", n -> n != 1).replay("Next", "Next", "Next");
    assertEquals(List.of("NotOne"), schedule.violated());
    assertEquals(List.of(0, 1, 2, 3), schedule.states());
    assertTrue(
        schedule.toString().contains("✗ NotOne does not hold after 1 step\n"), schedule::toString);
    var thrown = counter(5).always("Divides", n -> 6 / n > 0).replay("Next");
    assertEquals(List.of("Divides throws ArithmeticException"), thrown.violated());
  }

  @Test
  void aFailureIsFoundEvenIfAGoalHasItsName() {
    var failing =
        new StateMachine<Integer, String>() {
          @Override
          public Integer initial() {
            return 0;
          }

          @Override
          public List<Step<Integer, String>> steps(Integer n) {
            return new Counter(5).steps(n);
          }

          @Override
          public Optional<String> failure(Integer n) {
            return n == 3 ? Optional.of("Full") : Optional.empty();
          }
        };
    var result =
        Fuzz.of(failing).seed(TestSeed.VALUE).sometimes("Full", n -> n > 0).events(50).run();
    assertEquals(Set.of("Full"), result.violations().keySet());
    assertEquals(List.of(), result.unreached());
    var never =
        Fuzz.of(failing).seed(TestSeed.VALUE).sometimes("Full", n -> false).events(50).run();
    assertEquals(List.of("Full"), never.unreached());
  }

  @Test
  void theCalmPhaseAlsoBeginsInEarlyStates() {
    var fuzz =
        Fuzz.simulate(
                sim -> {
                  int[] pokes = {0};
                  sim.node("a").step("Poke", () -> pokes[0]++);
                  return pokes;
                })
            .afterCalm("Settles", pokes -> pokes[0] != 1);
    var found = fuzz.seed(1).events(5_000).run().violations();
    assertEquals(Set.of("Settles"), found.keySet());
    var sampler = fuzz.sampler();
    assertTrue(LongStream.range(0, 100).anyMatch(seed -> !sampler.draw(seed, 50).holds()));
  }

  @Test
  void aRunWithoutAPropertyGivesAWarning() {
    assertEquals(
        List.of("the fuzzer has no property to check, so it finds only exceptions and failures"),
        counter(5).run().warnings());
  }

  @Test
  void aSimulationWithoutAStepUnderTheFirstSeedIsTriedWithOthers() {
    int first =
        new WalkSimulator(0, null, new SimulationContext(new DelayPolicy())).random().nextInt(2);
    var fuzz =
        Fuzz.simulate(sim -> {
          int[] pokes = {0};
          if (sim.random().nextInt(2) != first) {
            sim.node("a").step("Poke", () -> pokes[0]++);
          }
          return pokes;
        });
    assertFalse(fuzz.always("Quiet", pokes -> pokes[0] == 0).seed(1).events(200).run().holds());
  }

  @Test
  void aRunWithoutAStepGivesAWarning() {
    assertEquals(
        List.of(
            "no walk took a step, so only the start was checked; make sure that a step is enabled there"),
        Fuzz.simulate(sim -> sim.node("a")).always("True", node -> true).run().warnings());
  }

  @Test
  void aCalmPhaseThatEndsWithoutAVerdictGivesAWarning() {
    var fuzz =
        Fuzz.simulate(sim -> {
          var clock = sim.clock();
          sim.node("a").step("Beat", () -> {}).fair();
          return clock;
        });
    long start =
        new WalkSimulator(0, null, new SimulationContext(new DelayPolicy())).clock().millis();
    fuzz.afterCalm("Prompt", clock -> clock.millis() - start < 1_000).calmSteps(2);
    var warnings = fuzz.seed(1).steps(10).events(2_000).skip("calm").requireHolds().warnings();
    assertTrue(warnings.getFirst().startsWith("a calm phase reached"), warnings::toString);
  }
}
