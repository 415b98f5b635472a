package tern.harness;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.harness.FuzzInitialStatesTest.LAYOUTS;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tern.harness.FuzzInitialStatesTest.Layouts;
import tern.harness.FuzzInitialStatesTest.State;

/// Tests the checks of initial states that a wrong estimate defers until after the time limit. The
/// first checks suggest that all would take 200 seconds, but they take about one.
@Isolated("shortens the patience")
class DeferredInitialStatesTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final AtomicInteger costlyChecks = new AtomicInteger(30);
  private final Semaphore gate = new Semaphore(0);
  private final Fuzz<State, String> fuzz =
      Fuzz.of(new Layouts())
          .always(
              "Costly", it -> it.moves() > 0 || costlyChecks.getAndDecrement() <= 0 || pause(20))
          .always("Usual", it -> !isLast(it))
          .time(LIMIT)
          .seed(1);

  private static boolean isLast(State state) {
    return state.layout() == LAYOUTS - 1 && state.moves() == 0;
  }

  private static boolean pause(long millis) {
    LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
    return true;
  }

  @BeforeEach
  void shortenThePatience() {
    System.setProperty("tern.patience", "400");
  }

  @AfterEach
  void release() {
    System.clearProperty("tern.patience");
    gate.release(1_000);
  }

  @Test
  void aSlowCheckAfterTheLimitIsNotTakenForAHang() {
    var slowChecks = new AtomicInteger(1);
    var result =
        fuzz.always("Slow", it -> !isLast(it) || slowChecks.getAndDecrement() <= 0 || pause(800))
            .progress(events -> pause(events > 0 ? LIMIT.toMillis() : 0))
            .run();
    assertEquals(Set.of("Usual"), result.violations().keySet());
  }

  @Test
  void aWalkThatHangsHidesNoViolationOfAnInitialState() {
    var result =
        fuzz.always(
                "Blocks",
                it -> {
                  gate.acquireUninterruptibly(it.moves());
                  return true;
                })
            .run();
    assertEquals(Set.of("Usual"), result.violations().keySet());
    assertEquals(
        new State(LAYOUTS - 1, 0),
        requireNonNull(result.violations().get("Usual")).states().getLast());
  }
}
