package org.example.grpc;

import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import tern.harness.Schedule;
import tern.harness.SimulatedStep;
import tern.jqwik.Schedules;

/** Tries random orders of calls, replies and timers. */
class OrdersTest {
  @Provide
  Arbitrary<Schedule<Client, SimulatedStep>> retried() {
    return Schedules.of(Client.fuzz(Policy.RETRIES), 200);
  }

  @Provide
  Arbitrary<Schedule<Client, SimulatedStep>> hedged() {
    return Schedules.of(Client.fuzz(Policy.HEDGING), 200);
  }

  @Property(tries = 1_000)
  void everyRetriedCallEnds(@ForAll("retried") Schedule<Client, SimulatedStep> schedule) {
    schedule.requireHolds();
  }

  @Property(tries = 1_000)
  void everyHedgedCallEnds(@ForAll("hedged") Schedule<Client, SimulatedStep> schedule) {
    schedule.requireHolds();
  }
}
