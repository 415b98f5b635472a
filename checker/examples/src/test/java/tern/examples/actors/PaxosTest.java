package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.conform.SameGraph;
import tern.harness.Check;

class PaxosTest {
  @Test
  void onlyOneValueIsChosen() {
    assertEquals(16_000, Check.of(new Paxos()).requireHolds().states());
  }

  @Test
  void withoutTheFirstPhaseTwoValuesAreChosen() {
    var violation = Check.of(new Paxos(2, 3, true)).run().violations().getFirst();
    assertEquals("✗ Agreement does not hold after 8 steps", violation.what());
  }

  @Test
  @Tag("exhaustive")
  void javaAndTlaHaveTheSameGraph() {
    SameGraph.require(new Paxos(2, 2, false), Path.of("src/main/tla/Paxos.tla"));
  }
}
