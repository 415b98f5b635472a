package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;

final class HandleCacheRejoinAckTest {
  private static final Event.Delivery ACK = new Event.HandleCacheRejoinAck(R2, R0);
  private static final Message TOLD = new Message.MMDSCacheRejoinAck(0, 0, 0, TreeMap.of(ROOT, 3));

  /// Returns a scene in which rank 2 is in rejoin, owns /a/b, and waits for rank 0 and, unless
  /// `rejoined`, rank 1.
  private static Fixture waits(boolean rejoined, Repair... repairs) {
    var scene = Comeback.until(Comeback.booted(Fixture.of("bound", repairs), R2), R2, State.REJOIN);
    var gather = rejoined ? TreeSet.of(R0) : TreeSet.of(R0, R1);
    return scene.with(
        R2,
        m ->
            m.withRecovery(
                m.recovery().withRejoinGather(TreeSet.empty()).withRejoinAckGather(gather)));
  }

  @Test
  void aReplicaTakesTheNonceFromTheAck() {
    var scene = waits(false);
    var recovery = scene.at(R2).recovery();
    assertEquals(
        taken(
            scene
                .at(R2)
                .withDirfrag(ROOT, f -> f.withNonce(3))
                .withRecovery(recovery.withRejoinAckGather(TreeSet.of(R1)))),
        Comeback.hears(scene, ACK, TOLD));
  }

  @Test
  void theLastAckEndsTheRecovery() {
    var scene = waits(true);
    var recovery = scene.at(R2).recovery();
    assertEquals(
        taken(
            scene
                .at(R2)
                .withDirfrag(ROOT, f -> f.withNonce(3))
                .withRecovery(recovery.withRejoinAckGather(TreeSet.empty()).withRejoinEnded(true)),
            new Effect.Ask(State.ACTIVE)),
        Comeback.hears(scene, ACK, TOLD));
  }

  /// Returns a scene in which rank 2 has ended its rejoin, and waits for rank 0 again.
  private static Fixture waitsAgain(Repair... repairs) {
    return waits(true, repairs).with(R2, m -> m.withRecovery(m.recovery().withRejoinEnded(true)));
  }

  @Test
  void aRejoinThatEndsASecondTimeFailsAnAssertion() {
    assertEquals(died(Assertion.OpenSnaprealmsRejoinDone), Comeback.hears(waitsAgain(), ACK, TOLD));
  }

  @Test
  void withTheRepairTheRankTakesTheAckAndDoesNotAskAgain() {
    var scene = waitsAgain(Repair.EndRejoinOnce);
    var recovery = scene.at(R2).recovery();
    assertEquals(
        taken(
            scene
                .at(R2)
                .withDirfrag(ROOT, f -> f.withNonce(3))
                .withRecovery(recovery.withRejoinAckGather(TreeSet.empty()))),
        Comeback.hears(scene, ACK, TOLD));
  }

  @Test
  void aReplicaTrimmedAfterTheRejoinReturnsAndItsExpireIsObsolete() {
    var declared =
        Comeback.failed(Fixture.of("bystander"), R0)
            .until(R2, m -> m.recovery().rejoinSent().contains(R0));
    var answered =
        declared
            .until(R0, m -> m.recovery().rejoinAckSent().contains(R2))
            .then(new Event.TrimInode(R2, A));
    assertFalse(answered.at(R2).holds(A));
    var scene = answered.rest();
    assertEquals(Dirfrag.replica(DirAuth.INHERIT, 2), scene.at(R2).dirfrag(A));
    assertEquals(TreeSet.of(ROOT, A), scene.at(R2).inodes().keySet());
    assertEquals(TreeMap.of(R2, 2), scene.at(R0).dirfrag(A).replicas());
  }

  @Test
  void aReplicaThatReturnsIsASubtreeRootIfAnotherRankOwnsItsInode() {
    var scene =
        Comeback.failed(Fixture.of("bound"), R2)
            .until(R0, m -> m.recovery().rejoinSent().contains(R2))
            .with(R0, m -> m.withCache(m.cache().remove(B)));
    var ack = new Message.MMDSCacheRejoinAck(0, 0, 0, TreeMap.of(B, 2));
    var taken =
        (Transition.Taken) Comeback.hears(scene, new Event.HandleCacheRejoinAck(R0, R2), ack);
    assertEquals(Dirfrag.replica(DirAuth.sole(R2), 2), taken.next().dirfrag(B));
  }

  @Test
  void aReplicaCannotReturnWithoutItsParent() {
    var scene = waits(true).with(R2, m -> m.withCache(m.cache().remove(B).remove(A)));
    var ack = new Message.MMDSCacheRejoinAck(0, 0, 0, TreeMap.of(B, 2));
    assertEquals(died(Assertion.HandleCacheRejoinAckIsolated), Comeback.hears(scene, ACK, ack));
  }

  @Test
  void anAckThatNamesAnOwnedDirfragFailsAnAssertion() {
    var scene =
        waits(true).with(R2, m -> m.withDirfrag(ROOT, f -> f.withAuth(true, TreeMap.empty(), 0)));
    assertEquals(died(Assertion.HandleCacheRejoinAckAuth), Comeback.hears(scene, ACK, TOLD));
  }

  @Test
  void aRankThatServesTakesTheNoncesAndAsksForNothing() {
    var scene = waits(true).with(R2, m -> m.withMap(m.map().withState(R2, State.ACTIVE)));
    var recovery = scene.at(R2).recovery();
    assertEquals(
        taken(
            scene
                .at(R2)
                .withDirfrag(ROOT, f -> f.withNonce(3))
                .withRecovery(recovery.withRejoinAckGather(TreeSet.empty()))),
        Comeback.hears(scene, ACK, TOLD));
  }
}
