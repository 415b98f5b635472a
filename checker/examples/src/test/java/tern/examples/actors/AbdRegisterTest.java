package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import tern.harness.Check;

class AbdRegisterTest {
  @Test
  void everyHistoryIsLinearizable() {
    assertEquals(134_188, Check.of(new AbdRegister()).requireHolds().states());
  }

  @Test
  void withoutTheWriteBackASecondReadReturnsAnOlderValue() {
    var violation = Check.of(new AbdRegister(3, 1, 1, 2, true)).run().violations().getFirst();
    assertEquals("✗ Linearizable does not hold after 14 steps", violation.what());
    assertTrue(
        violation.text().contains("Read of reader1 returns 0, but the results before it allow"),
        violation::text);
  }
}
