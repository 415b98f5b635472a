package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.conform.SameGraph;
import tern.harness.Check;
import tern.harness.Fuzz;

class TwoPhaseTest {
  /// The expected counts are those of Lamport's TLA+ spec of the same protocol.
  @Test
  void noManagerCommitsIfAnotherAborts() {
    assertEquals(288, Check.of(new TwoPhase()).requireHolds().states());
    assertEquals(8_832, Check.of(new TwoPhase(5, 0, false)).requireHolds().states());
  }

  @Test
  void aPreparedManagerIsBlockedIfTheCoordinatorCrashes() {
    var violations = Check.of(new TwoPhase(1, 1, false)).run().violations();
    assertEquals(List.of("NobodyWaits"), violations.stream().map(it -> it.property()).toList());
    assertEquals(
        List.of("coordinator crashes for good", "manager1: Prepare"),
        violations.getFirst().path().steps().stream().map(it -> it.event().toString()).toList());
  }

  @Test
  void aMajorityIsNotEnoughToCommit() {
    var violation = Check.of(new TwoPhase(3, 0, true)).run().violations().getFirst();
    assertEquals("✗ Consistent does not hold after 7 steps", violation.what());
  }

  @Test
  @Tag("exhaustive")
  void randomWalksFindNothingAndReachTheCommit() {
    var result = Fuzz.of(new TwoPhase(6, 0, false)).seed(1).events(30_000).run().requireHolds();
    assertEquals(List.of(), result.unreached());
  }

  @Test
  @Tag("exhaustive")
  void javaAndTlaHaveTheSameGraph() {
    SameGraph.require(new TwoPhase(3, 1, false), Path.of("src/main/tla/TwoPhase.tla"));
  }
}
