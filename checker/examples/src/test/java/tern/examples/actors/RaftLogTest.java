package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tern.harness.Check;

/// The lesson on this example checks the situation of Figure 8, with and without the mistake.
class RaftLogTest {
  @Test
  void aCommittedEntrySurvivesTheNextElection() {
    assertEquals(29_344, Check.of(new RaftLog()).requireHolds().states());
  }
}
