package tern.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import tern.examples.LeaseLock.Event;
import tern.examples.LeaseLock.State;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.jqwik.Schedules;

class LeaseLockProperties {
  private static final LeaseLock LOCK = new LeaseLock(3, 2);

  @Provide
  Arbitrary<Schedule<State, Event>> schedules() {
    return Schedules.of(LOCK);
  }

  /// This property is expected to fail. Remove [PerProperty] to see how jqwik reports the lock's
  /// bug.
  @Property(seed = "1", afterFailure = AfterFailureMode.RANDOM_SEED, shrinking = ShrinkingMode.FULL)
  @PerProperty(ShrinksToEightSteps.class)
  void theLockIsExclusive(@ForAll("schedules") Schedule<State, Event> schedule) {
    schedule.requireHolds();
  }

  static final class ShrinksToEightSteps implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      throw new AssertionError("the error was not found");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      var shrunk = (Schedule<?, ?>) result.falsifiedParameters().orElseThrow().getFirst();
      assertTrue(
          shrunk.toString().contains("✗ Exclusive does not hold after 8 steps"), shrunk.toString());
      assertEquals(List.of("Exclusive"), Fuzz.of(LOCK).replay(shrunk.steps()).violated());
      return result.mapToSuccessful();
    }
  }
}
