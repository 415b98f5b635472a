package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.harness.Check;

class PaxosRetryTest {
  @Test
  @Tag("exhaustive")
  void onlyOneValueIsChosenDespiteARetry() {
    Check.of(new PaxosRetry(1, false)).symmetry().requireHolds();
  }

  @Test
  void withoutTheFirstPhaseTwoValuesAreChosen() {
    var violation = Check.of(new PaxosRetry(0, true)).run().violations().getFirst();
    assertEquals("✗ Agreement does not hold after 4 steps", violation.what());
  }
}
