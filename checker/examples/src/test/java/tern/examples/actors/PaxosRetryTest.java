package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.harness.Check;

class PaxosRetryTest {
  @Test
  @Tag("exhaustive")
  void onlyOneValueIsChosenDespiteARetry() {
    assertEquals(1_532_003, Check.of(new PaxosRetry(1, false)).requireHolds().states());
  }

  @Test
  void withoutTheFirstPhaseTwoValuesAreChosen() {
    var violation = Check.of(new PaxosRetry(0, true)).run().violations().getFirst();
    assertEquals("✗ Agreement does not hold after 4 steps", violation.what());
  }
}
