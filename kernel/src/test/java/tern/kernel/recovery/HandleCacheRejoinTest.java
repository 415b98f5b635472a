package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.send;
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
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.cache.DirAuth;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

final class HandleCacheRejoinTest {
  private static final Message WEAK =
      new Message.MMDSCacheRejoin(0, 0, 0, /* strong= */ false, TreeMap.of(ROOT, 0));
  private static final Message STRONG =
      new Message.MMDSCacheRejoin(0, 0, 0, /* strong= */ true, TreeMap.of(ROOT, 7, A, 5));

  private static Transition hears(Fixture scene, Rank r, Rank from, Message message) {
    return Comeback.hears(scene, new Event.HandleCacheRejoin(r, from), message);
  }

  /// Returns a scene in which rank `who` is in rejoin, and rank `sees` has received that MDS map.
  private static Fixture rejoining(String shape, Rank who, Rank sees) {
    return Comeback.sees(
        Comeback.until(Comeback.booted(Fixture.of(shape), who), who, State.REJOIN), sees);
  }

  @Test
  void aServingOwnerRecordsExactlyTheDeclaredReplicasAndAcksAtOnce() {
    var scene = rejoining("bystander", R2, R0);
    var epoch = scene.at(R0).map().epoch();
    assertEquals(TreeMap.of(R2, 1), scene.at(R0).dirfrag(A).replicas());
    var expected =
        scene
            .at(R0)
            .withDirfrag(A, f -> f.withReplicas(TreeMap.empty()))
            .withDirfrag(ROOT, f -> f.withReplicas(TreeMap.of(R1, 1, R2, 2)))
            .withRecovery(scene.at(R0).recovery().withRejoinGather(TreeSet.empty()));
    assertEquals(TreeSet.of(R2), scene.at(R0).recovery().rejoinGather());
    assertEquals(
        taken(expected, send(R2, new Message.MMDSCacheRejoinAck(epoch, 1, 2, TreeMap.of(ROOT, 2)))),
        hears(scene, R0, R2, WEAK));
  }

  @Test
  void aRejoiningRankRecordsASurvivorsReplicasAndWaitsForTheOthers() {
    var scene = rejoining("bystander", R0, R0);
    assertEquals(TreeSet.of(R1, R2), scene.at(R0).recovery().rejoinGather());
    var expected =
        scene
            .at(R0)
            .withDirfrag(A, f -> f.withReplicas(TreeMap.of(R2, 5)))
            .withDirfrag(ROOT, f -> f.withReplicas(TreeMap.of(R2, 7)))
            .withRecovery(scene.at(R0).recovery().withRejoinGather(TreeSet.of(R1)));
    assertEquals(taken(expected), hears(scene, R0, R2, STRONG));
  }

  @Test
  void aDeclaredReplicaIsRecordedOnlyByItsAuthority() {
    var scene = rejoining("bystander", R2, R2);
    assertEquals(TreeSet.of(R0, R1), scene.at(R2).recovery().rejoinGather());
    var expected =
        scene.at(R2).withRecovery(scene.at(R2).recovery().withRejoinGather(TreeSet.of(R0)));
    assertEquals(taken(expected), hears(scene, R2, R1, STRONG));
  }

  @Test
  void aRejoiningPeerGetsNewNoncesOnceAllRejoinsHaveArrived() {
    var rejoining = rejoining("one", R0, R0);
    var both =
        rejoining.with(
            R0,
            m ->
                m.withMap(m.map().withState(R1, State.REJOIN))
                    .withRecovery(m.recovery().withRejoinAckGather(TreeSet.of(R1))));
    var recovery = both.at(R0).recovery();
    var expected =
        both.at(R0)
            .withDirfrag(ROOT, f -> f.withReplicas(TreeMap.of(R1, 2)))
            .withRecovery(
                recovery.withRejoinGather(TreeSet.empty()).withRejoinAckSent(TreeSet.of(R1)));
    var epoch = both.at(R0).map().epoch();
    assertEquals(
        taken(expected, send(R1, new Message.MMDSCacheRejoinAck(epoch, 2, 1, TreeMap.of(ROOT, 2)))),
        hears(both, R0, R1, WEAK));
  }

  @Test
  void aRecoveringRankRaisesTheNonceOfEveryReplicaInItsAck() {
    var result = (Transition.Taken) hears(rejoining("one", R0, R0), R0, R1, STRONG);
    assertEquals(TreeMap.of(R1, 8), result.next().dirfrag(ROOT).replicas());
    assertEquals(TreeMap.of(R1, 6), result.next().dirfrag(A).replicas());
    var ack = (Message.MMDSCacheRejoinAck) ((Effect.Send) result.effects().head()).message();
    assertEquals(TreeMap.of(ROOT, 8, A, 6), ack.dirs());
  }

  @Test
  void theLastRejoinEndsTheRecovery() {
    var scene =
        rejoining("one", R0, R0)
            .with(R0, m -> m.withRecovery(m.recovery().withRejoinAckGather(TreeSet.empty())));
    var result = (Transition.Taken) hears(scene, R0, R1, STRONG);
    assertEquals(
        new Effect.Ask(State.ACTIVE), result.effects().last(), "and the other one is answered");
    var stopping = rejoining("one", R1, R1).with(R1, m -> m.withAskedToStop(true));
    var alone =
        stopping.with(R1, m -> m.withRecovery(m.recovery().withRejoinAckGather(TreeSet.empty())));
    var end = (Transition.Taken) hears(alone, R1, R0, STRONG);
    assertEquals(new Effect.Ask(State.STOPPED), end.effects().last());
  }

  @Test
  void anUnexpectedRejoinAbortsTheRank() {
    var scene =
        rejoining("one", R0, R0)
            .with(R0, m -> m.withRecovery(m.recovery().withRejoinGather(TreeSet.empty())));
    assertEquals(died(Assertion.HandleCacheRejoinGather), hears(scene, R0, R1, STRONG));
    var survivor =
        rejoining("one", R1, R0)
            .with(R0, m -> m.withRecovery(m.recovery().withRejoinGather(TreeSet.empty())));
    assertEquals(died(Assertion.HandleCacheRejoinGather), hears(survivor, R0, R1, WEAK));
  }

  @Test
  void aRejoinAbortsARankInResolve() {
    var scene = Comeback.sees(Comeback.resolving(Fixture.of("one"), R0), R0);
    assertEquals(died(Assertion.HandleCacheRejoinState), hears(scene, R0, R1, STRONG));
    assertEquals(died(Assertion.HandleCacheRejoinState), hears(scene, R0, R1, WEAK));
  }

  @Test
  void aSurvivorsRejoinListsItsNonces() {
    var scene = Comeback.until(Comeback.booted(Fixture.of("bystander"), R0), R0, State.REJOIN);
    var before = scene.with(R2, m -> m.withDirfrag(A, f -> f.withNonce(4)));
    var after = Comeback.sees(before, R2);
    assertTrue(after.at(R2).recovery().rejoinSent().contains(R0));
    var rejoin = (Message.MMDSCacheRejoin) after.channel(R2, R0).last();
    assertTrue(rejoin.strong());
    assertEquals(TreeMap.of(ROOT, 1, A, 4), rejoin.dirs());
  }

  @Test
  void aRejoiningRankDeclaresItsReplicasToEachPeer() {
    var scene = rejoining("bound", R0, R0);
    assertEquals(TreeSet.of(R1, R2), scene.at(R0).recovery().rejoinSent());
    assertEquals(TreeSet.of(R1, R2), scene.at(R0).recovery().rejoinAckGather());
    var toOwner = (Message.MMDSCacheRejoin) scene.channel(R0, R2).last();
    assertEquals(TreeMap.of(Fixture.B, 0), toOwner.dirs());
    var toOther = (Message.MMDSCacheRejoin) scene.channel(R0, R1).last();
    assertEquals(TreeMap.empty(), toOther.dirs());
  }

  @Test
  void sendingRejoinsDuringAMigrationAbortsTheRank() {
    var scene = Comeback.until(Comeback.booted(Fixture.of("one"), R0), R0, State.REJOIN);
    var importing = scene.with(R1, m -> m.withImport(A, new Import.Discovering(R0, 1)));
    assertEquals(
        died(Assertion.RejoinSendRejoinsImporting), importing.step(new Event.HandleMdsMap(R1, 1)));
    var exporting =
        scene.with(
            R1, m -> m.withExport(A, new Export.Notifying(R0, 1, TreeSet.empty(), TreeSet.of(R0))));
    assertEquals(
        died(Assertion.RejoinSendRejoinsExporting), exporting.step(new Event.HandleMdsMap(R1, 1)));
  }

  /// Returns the outcome when a bystander must send rejoin messages while /a has the authority
  /// `auth`. It has already sent one to the ranks in `sent`.
  private static Transition rejoins(DirAuth auth, TreeSet<Rank> sent, Repair... repairs) {
    return Comeback.until(Comeback.booted(Fixture.of("bystander", repairs), R0), R0, State.REJOIN)
        .with(
            R2,
            m ->
                m.withDirfrag(A, f -> f.withDirAuth(auth))
                    .withRecovery(m.recovery().withRejoinSent(sent)))
        .step(new Event.HandleMdsMap(R2, 1));
  }

  @Test
  void everySubtreeMustHaveAKnownOwner() {
    assertEquals(died(Assertion.RejoinSendRejoinsOwner), rejoins(DirAuth.UNDEF, TreeSet.empty()));
  }

  @Test
  void anAmbiguousAuthorityAbortsUnlessOnlyItsFirstRankGetsARejoin() {
    var moving = new DirAuth(R0, R1);
    assertInstanceOf(Transition.Taken.class, rejoins(moving, TreeSet.empty()));
    assertEquals(
        died(Assertion.RejoinSendRejoinsFirst), rejoins(new DirAuth(R1, R2), TreeSet.empty()));
    assertEquals(
        died(Assertion.RejoinSendRejoinsSecond), rejoins(new DirAuth(R0, R0), TreeSet.empty()));
  }

  @Test
  void anAmbiguousAuthorityThatAlreadyHasARejoinAbortsUnlessRepaired() {
    var moving = new DirAuth(R0, R1);
    assertEquals(died(Assertion.RejoinSendRejoinsFirst), rejoins(moving, TreeSet.of(R0)));
    assertInstanceOf(
        Transition.Taken.class, rejoins(moving, TreeSet.of(R0), Repair.CountSentRejoins));
  }

  @Test
  void aRecoveringPeerMayAlreadyHaveSentAStrongRejoin() {
    var both =
        rejoining("bystander", R0, R0)
            .with(
                R0,
                m ->
                    m.withMap(m.map().withState(R2, State.REJOIN))
                        .withDirfrag(A, f -> f.withReplicas(TreeMap.of(R2, 5)))
                        .withDirfrag(ROOT, f -> f.withReplicas(TreeMap.of(R2, 7))));
    var expected =
        both.at(R0)
            .withDirfrag(A, f -> f.withReplicas(TreeMap.empty()))
            .withDirfrag(ROOT, f -> f.withReplicas(TreeMap.of(R2, 1)))
            .withRecovery(both.at(R0).recovery().withRejoinGather(TreeSet.of(R1)));
    assertEquals(taken(expected), hears(both, R0, R2, WEAK));
  }

  @Test
  void aRankThatWronglyCountsAsAnsweredStaysInRejoin() {
    var both =
        Comeback.until(
            Comeback.failed(Comeback.failed(Fixture.of("client"), R0), R1), R0, State.RECONNECT);
    var wrong = both.with(R0, m -> m.withRecovery(m.recovery().withRejoinAckSent(TreeSet.of(R1))));
    assertEquals(State.ACTIVE, both.rest().at(R1).state());
    assertEquals(State.REJOIN, wrong.rest().at(R1).state());
  }
}
