package tern.lab.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import tern.runtime.Clock;

class StallTimeoutTest {
  private long millis;
  private final StallTimeout patience = new StallTimeout(450, () -> millis);

  private void pass(int ticks) {
    for (int i = 0; i < ticks; i++) {
      millis += Clock.TICK;
      patience.check(0, "rest");
    }
  }

  private void assertTooSlow(String sign, Runnable round) {
    var thrown =
        assertThrows(
            StallTimeout.TooSlow.class,
            () -> {
              for (int i = 0; i < 2000; i++) {
                round.run();
              }
            });
    assertTrue(thrown.toString().contains("this machine is too slow: " + sign), thrown::toString);
  }

  @Test
  void aSuspensionCountsAsOneTick() {
    millis += 3_600_000;
    pass(450);
    assertEquals(
        "stuck: waited 45 s for rest", assertThrows(RunFailure.class, () -> pass(1)).getMessage());
  }

  @Test
  void theMachineIsTooSlowWhileRanksAreGivenUp() {
    assertTooSlow(
        "the monitor has given up r1",
        () -> {
          pass(300);
          patience.givenUp("r1");
        });
  }

  @Test
  void theMachineIsTooSlowIfAProcessDoesNotFinishStarting() {
    assertTooSlow(
        "r1 is slow to start",
        () -> {
          patience.starting("r1");
          pass(1);
        });
  }

  @Test
  void theMachineIsTooSlowIfRepliesStayLate() {
    assertTooSlow(
        "r1 takes seconds to reply",
        () -> {
          int asked = patience.now();
          pass(20);
          patience.replied("r1", asked);
        });
  }

  @Test
  void aClusterIsStuckEvenIfTheMachineWasSlowForAWhile() {
    pass(400);
    patience.givenUp("r1");
    pass(400);
    patience.replied("r1", patience.now() - 20);
    patience.replied("r0", patience.now());
    pass(60);
    assertThrows(RunFailure.class, () -> pass(20));
  }
}
