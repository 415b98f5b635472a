package org.example.simulated;

import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.example.simulated.Group.Budgets;
import tern.harness.Schedule;
import tern.harness.SimulatedStep;
import tern.jqwik.Schedules;

/** Tries random orders of messages, timers and writes. */
class OrdersTest {
  @Provide
  Arbitrary<Schedule<Group, SimulatedStep>> schedules() {
    return Schedules.of(Group.fuzz(budgets()), 400);
  }

  @Property(tries = 300)
  void everyOrderIsSafe(@ForAll("schedules") Schedule<Group, SimulatedStep> schedule) {
    schedule.requireHolds();
  }

  /** With {@code -Dfaults}, the test adds crashes, partitions and reads, and fails. */
  private static Budgets budgets() {
    return Boolean.getBoolean("faults") ? Budgets.WITH_FAULTS : Budgets.WITHOUT_FAULTS;
  }
}
