package tern.engine.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import tern.engine.store.TooLargeException;

class IntStackTest {
  @Test
  void aStackGrowsBeyondTheNumberOfStatesAndIsThenRefused() {
    assertEquals(1 << 30, IntStack.longer(1 << 29));
    assertEquals(2_100_000_000, IntStack.longer(1 << 30));
    assertEquals(
        "the model is too large: the liveness check would have to hold more than 2,100,000,000 steps at once; lower its bounds",
        assertThrows(TooLargeException.class, () -> IntStack.longer(2_100_000_000)).getMessage());
  }
}
