package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.Transition;

final class AdvanceQueuesTest {
  private static final Event.Delivery LOOK = new Event.AdvanceQueues(R0, R1);

  private static Fixture expired(String shape, State sender, Repair... repairs) {
    return Fixture.of(shape, repairs)
        .mail(R1, R0, new Message.MCacheExpire(1, 1, 1, A, A, 1))
        .with(R0, m -> m.withMap(m.map().withState(R1, sender)));
  }

  @Test
  void anExpireFromAFailedOrStoppedRankAbortsTheReceiver() {
    for (var state : new State[] {State.FAILED, State.STOPPED}) {
      assertEquals(
          new Transition.Died(Assertion.IsStaleMessageAddress), expired("laggy", state).step(LOOK));
    }
  }

  @Test
  void anExpireFromARankThatIsUpDisablesAdvanceQueues() {
    assertEquals(disabled("~IsUp(mds[r], p)"), expired("laggy", State.ACTIVE).step(LOOK));
  }

  @Test
  void advanceQueuesIsDisabledWithoutTheLaggySetting() {
    assertEquals(disabled("Tree.settings.laggy"), expired("bystander", State.FAILED).step(LOOK));
  }

  @Test
  void withIgnoreExpireOfDownAnExpireFromAFailedRankIsDropped() {
    var scene = expired("laggy", State.FAILED, Repair.IgnoreExpireOfDown);
    assertEquals(taken(scene.at(R0)), scene.step(LOOK));
  }
}
