package tern.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.conform.SameGraph;
import tern.harness.Check;
import tern.harness.Fuzz;

class TwoPhaseCommitTest {
  /// The expected state counts are those of Lamport's TLA+ spec of the same protocol.
  @ParameterizedTest
  @CsvSource({"3, 288", "5, 8832", "7, 296448"})
  @Tag("exhaustive")
  void noManagerCommitsIfAnotherAborts(int managers, int states) {
    var result = Check.of(new TwoPhaseCommit(managers)).run().requireHolds();
    assertEquals(states, result.graph().size());
  }

  /// Uses the fuzzer, because ten resource managers have too many states to explore in a test.
  @Test
  @Tag("exhaustive")
  void randomWalksFindNothingAndReachTheCommit() {
    var result = Fuzz.of(new TwoPhaseCommit(10)).seed(1).events(30_000).run().requireHolds();
    assertEquals(List.of(), result.unreached());
  }

  @Test
  @Tag("exhaustive")
  void javaAndTlaHaveTheSameGraph() {
    SameGraph.require(new TwoPhaseCommit(3), Path.of("src/main/tla/TwoPhaseCommit.tla"));
  }
}
