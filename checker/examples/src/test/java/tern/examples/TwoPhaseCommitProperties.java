package tern.examples;

import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import tern.examples.TwoPhaseCommit.Event;
import tern.examples.TwoPhaseCommit.State;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.jqwik.Schedules;

class TwoPhaseCommitProperties {
  @Provide
  Arbitrary<Schedule<State, Event>> schedules() {
    return Schedules.of(Fuzz.of(new TwoPhaseCommit(4)), 400);
  }

  @Property(tries = 200)
  void noManagerCommitsIfAnotherAborts(@ForAll("schedules") Schedule<State, Event> schedule) {
    schedule.requireHolds();
  }
}
