package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the work of shrinking fits the trace.
class ShrinkingWorkTest {
  private static final int HOPS = 1_000;

  private static final class Store {
    boolean isClosed;
    boolean wroteAfterClose;
  }

  /// The race has four steps, and so few schedules. Thousands of mutations repeat them.
  @Test
  void noScheduleIsTriedTwice() {
    var starts = new AtomicInteger();
    var result =
        Fuzz.simulate(
                sim -> {
                  starts.incrementAndGet();
                  var store = new Store();
                  var node = sim.node("store");
                  var disk = node.newExecutor(sim.budget("delays", 2));
                  node.step(
                          "Write",
                          () -> disk.execute(() -> store.wroteAfterClose |= store.isClosed))
                      .when(() -> !store.isClosed)
                      .costs(sim.budget("writes", 2));
                  node.step("Close", () -> store.isClosed = true).costs(sim.budget("closes", 1));
                  return store;
                })
            .always("NoWriteAfterClose", it -> !it.wroteAfterClose)
            .seed(1)
            .untilFirst()
            .run();
    assertEquals(4, result.violations().firstEntry().getValue().steps().size());
    assertTrue(starts.get() < 400, starts + " starts");
  }

  /// Without a limit, each of thousands of cuts and mutations would replay the whole trace.
  @Test
  @Tag("exhaustive")
  void theWorkOnALongTraceIsLimited() {
    int steps = stepsToShrinkRing(/* hasChoice= */ true);
    assertTrue(steps < 1_000 * HOPS, steps + " steps");
  }

  @Test
  void aTraceWithoutAChoiceIsLeftAsItIs() {
    int steps = stepsToShrinkRing(/* hasChoice= */ false);
    assertTrue(steps < 100 * HOPS, steps + " steps");
  }

  /// Returns the number of steps that a run takes for a trace of which none can be dropped or
  /// moved.
  private static int stepsToShrinkRing(boolean hasChoice) {
    var taken = new AtomicInteger();
    var result =
        Fuzz.simulate(
                sim -> {
                  var hops = new AtomicInteger();
                  var ring = sim.node("ring");
                  ring.step("Leave", () -> hops.set(-1)).when(() -> hasChoice && hops.get() == 0);
                  for (int i = 0; i < 10; i++) {
                    int place = i;
                    Runnable hop =
                        () -> {
                          hops.incrementAndGet();
                          taken.incrementAndGet();
                        };
                    ring.step("Hop" + i, hop).when(() -> hops.get() % 10 == place);
                  }
                  return hops;
                })
            .always("Young", it -> it.get() < HOPS)
            .seed(1)
            .steps(HOPS)
            .untilFirst()
            .run();
    assertEquals(HOPS, result.violations().firstEntry().getValue().steps().size());
    return taken.get();
  }
}
