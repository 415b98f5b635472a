package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;

/// Tests the search for a file's authority. Rank 1 recovers, and a client has a cap from it on the
/// file in /a, which rank 2 owns.
final class OpeningTest {
  private static Fixture asking(Rank peer, Repair... repairs) {
    return Comeback.failed(Fixture.of("clientFar", repairs), R1)
        .until(R1, m -> m.recovery().openInos().get(A).exists(it -> it.checking().equals(peer)));
  }

  private static OpenIno lookUp(Fixture scene) {
    return scene.at(R1).recovery().openInos().get(A).get();
  }

  private static void assertAnswers(Rank r, Dir d, boolean found, Rank hint) {
    var scene = Fixture.of("clientFar");
    assertEquals(
        taken(scene.at(r), Fixture.send(R1, new Message.MMDSOpenInoReply(1, 1, 1, d, found, hint))),
        Comeback.hears(scene, new Event.HandleOpenIno(r, R1), new Message.MMDSOpenIno(d)));
  }

  private static Transition hears(Fixture scene, Rank from, boolean found) {
    return Comeback.hears(
        scene,
        new Event.HandleOpenInoReply(R1, from),
        new Message.MMDSOpenInoReply(A, found, Rank.NONE));
  }

  @Test
  void handleOpenInoClaimsTheFileOrNamesItsOwnerIfKnown() {
    assertAnswers(R2, A, true, Rank.NONE);
    assertAnswers(R0, A, false, R2);
    assertAnswers(R0, B, false, Rank.NONE);
  }

  @Test
  void theRejoinsWaitForTheLookUp() {
    var recovery = asking(R2).at(R1).recovery();
    assertTrue(recovery.rejoinsPending());
    assertTrue(recovery.rejoinGather().contains(R1));
    assertEquals(TreeSet.empty(), recovery.rejoinSent());
  }

  @Test
  void aReconnectedCapMovesToTheOwnerOfItsFile() {
    var end = asking(R0).rest();
    assertEquals(State.ACTIVE, end.at(R1).state());
    assertEquals(TreeMap.empty(), end.at(R1).recovery().openInos());
    assertEquals(TreeSet.of(R2), end.at(C1).caps().get(A).get().keySet());
  }

  @Test
  void handleOpenInoReplyIgnoresARankThatIsNotBeingAsked() {
    var scene = asking(R0);
    assertEquals(taken(scene.at(R1)), hears(scene, R2, true));
  }

  @Test
  void handleOpenInoReplyBeginsAnewWhenAllHaveDenied() {
    var next = ((Transition.Taken) hears(asking(R2), R2, false)).next();
    assertEquals(lookUp(asking(R0)), next.recovery().openInos().get(A).get());
  }

  @Test
  void theNextRankIsAskedWhenOneFails() {
    assertEquals(
        R2, lookUp(Comeback.sees(asking(R0).then(new Event.PublishFailed(R0)), R1)).checking());
  }

  @Test
  void anOwnerThatFailsIsAskedAgainWhenItRejoins() {
    var waiting = Comeback.sees(Comeback.failed(asking(R2, Repair.values()), R2), R1);
    assertEquals(Rank.NONE, lookUp(waiting).checking());
    assertEquals(TreeSet.of(R2), waiting.rest().at(C1).caps().get(A).get().keySet());
  }

  @Test
  void aRankThatHasStoppedIsWaitedForUnlessRepaired() {
    assertEquals(R2, lookUp(stopped(asking(R2))).checking());
    assertEquals(R0, lookUp(stopped(asking(R2, Repair.ForgetStopped))).checking());
  }

  private static Fixture stopped(Fixture scene) {
    var map = scene.at(R1).map();
    return Comeback.sees(scene.published(R1, map.nextEpoch().withState(R2, State.STOPPED)), R1);
  }
}
