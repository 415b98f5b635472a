package tern.examples.actors;

import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import tern.examples.actors.Paxos.Ledger;
import tern.examples.actors.Paxos.Message;
import tern.harness.ActorEvent;
import tern.harness.Schedule;
import tern.harness.World;
import tern.jqwik.Schedules;

class ActorSchedulesProperties {
  @Provide
  Arbitrary<Schedule<World<Message>, ActorEvent>> schedules() {
    return Schedules.of(new Paxos(3, 5, false));
  }

  @Property(tries = 30)
  void noAcceptorVotesAboveItsPromise(
      @ForAll("schedules") Schedule<World<Message>, ActorEvent> schedule) {
    schedule.requireHolds();
    for (var ledger : schedule.states().getLast().states(Ledger.class)) {
      assertTrue(ledger.last().ballot() <= ledger.promised());
    }
  }
}
