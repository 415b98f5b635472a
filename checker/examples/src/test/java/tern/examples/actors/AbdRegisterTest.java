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

  /// The third write stores "x" again, which is newer than "z" only by its timestamp.
  @Test
  void theTimestampDecidesWhichValueIsNewer() {
    Check.of(new AbdRegister(1, 3, 1, 2, false, true)).requireHolds();
  }

  @Test
  void withoutTheWriteBackASecondReadReturnsAnOlderValue() {
    var violation =
        Check.of(new AbdRegister(3, 1, 1, 2, true, false)).run().violations().getFirst();
    assertEquals("✗ Linearizable does not hold after 14 steps", violation.what());
    assertTrue(
        violation.text().contains("Read of reader1 returns 0, but the results before it allow"),
        violation::text);
  }
}
