package tern.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R1;

import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.session.Call;

/// Tests a client whose only cap and session are those of rank 1.
final class ClientHandleMdsMapTest {
  private static final Event EVENT = new Event.ClientHandleMdsMap(C1, R1);
  private static final Fixture RUNNING = Fixture.of("clientGather");
  private static final Fixture STOPPED =
      RUNNING.standing(RUNNING.cluster().monitor().map().withState(R1, State.STOPPED));

  private static Outcome outcome(Fixture scene) {
    return scene.cluster().apply(scene.model(), EVENT);
  }

  @Test
  void theClientDropsTheSessionItsCapsAndItsUnsentMessages() {
    assertTrue(STOPPED.at(C1).caps().containsKey(A));
    var scene = STOPPED.says(C1, R1, new Call.RequestOpen()).then(EVENT);
    assertFalse(scene.at(C1).sessions().containsKey(R1));
    assertFalse(scene.at(C1).caps().containsKey(A));
    assertTrue(scene.line(C1, R1).isSilent());
  }

  @Test
  void anUnmountEndsWithTheLastSession() {
    var scene = STOPPED.with(C1, ClientState::unmounted).then(EVENT);
    assertTrue(scene.at(C1).gone());
  }

  @Test
  void theRankMustHaveStopped() {
    assertEquals(new Outcome.Disabled("monitor.map.state[r] = \"stopped\""), outcome(RUNNING));
  }

  @Test
  void theClientFirstHandlesTheRanksLastMessage() {
    var scene = STOPPED.tells(R1, C1, new Call.SessionClose());
    assertEquals(new Outcome.Disabled("calls[c][r].down = <<>>"), outcome(scene));
  }

  @Test
  void theClientMustHaveASession() {
    assertEquals(
        new Outcome.Disabled("r \\in DOMAIN clients[c].sessions"), outcome(STOPPED.then(EVENT)));
  }
}
