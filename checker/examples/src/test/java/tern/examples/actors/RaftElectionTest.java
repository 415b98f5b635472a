package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tern.harness.Check;

class RaftElectionTest {
  /// The three properties include that the votes can be split.
  @Test
  void aTermHasAtMostOneLeader() {
    assertEquals(3, Check.of(new RaftElection()).requireHolds().properties());
  }

  @Test
  void aServerThatForgetsItsVoteElectsASecondLeader() {
    var violation = Check.of(new RaftElection(3, 2, 1, true)).run().violations().getFirst();
    assertEquals("✗ OneLeaderPerTerm does not hold after 8 steps", violation.what());
  }
}
