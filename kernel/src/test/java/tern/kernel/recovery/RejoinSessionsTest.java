package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.C2;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.journal.Entry;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;
import tern.kernel.session.Rejoin;
import tern.kernel.session.SampleCaps;

/// Tests the sessions that rejoin opens. A client has a cap from rank 1 on a dirfrag that rank 0
/// owns, and one or both ranks recover.
final class RejoinSessionsTest {
  private static final TreeMap<Client, Integer> NEW = TreeMap.of(C1, 1);

  /// Returns a scene in which both ranks have failed and been assigned to standby daemons.
  private static Fixture both(String shape) {
    return Comeback.failed(Comeback.failed(Fixture.of(shape), R0), R1);
  }

  private static boolean opens(Mds m) {
    return m.journal().exists(Entry.ERejoinSessions.class::isInstance);
  }

  private static TreeMap<Client, Cap> caps(Fixture scene) {
    return scene.at(R0).sessionMap().capsOn(A);
  }

  @Test
  void aRejoiningRankRecordsTheCapAndJournalsTheNewSession() {
    var scene = both("clientGather").until(R0, RejoinSessionsTest::opens);
    var m = scene.at(R0);
    assertEquals(Vector.of(new Entry.ERejoinSessions(NEW)), m.journal());
    assertEquals(TreeSet.of(R1), m.sessionMap().rejoin().ranks());
    assertEquals(TreeMap.empty(), caps(scene));
    assertTrue(m.recovery().rejoinAckGather().contains(R0), "it waits for itself");
    assertEquals(TreeSet.empty(), m.recovery().rejoinAckSent());
  }

  @Test
  void rejoinOpenSessionsFinishMakesTheCapAndAnswers() {
    var scene =
        both("clientGather")
            .until(R0, RejoinSessionsTest::opens)
            .then(new Event.RejoinOpenSessionsFinish(R0));
    assertEquals(TreeMap.of(C1, SampleCaps.MIGRATED), caps(scene));
    assertEquals(TreeMap.empty(), scene.at(R0).sessionMap().rejoin().capImports());
    assertEquals(0, scene.at(R0).sessionMap().sessions().get(C1).get().importing());
    var ack = (Message.MMDSCacheRejoinAck) scene.channel(R0, R1).last();
    assertEquals(TreeMap.of(A, TreeMap.of(C1, new Cap.Imported(1, 1, 1, 2))), ack.imported());
  }

  @Test
  void afterTheRejoinTheClientHasItsCapFromTheOwner() {
    var scene = both("clientGather").rest();
    assertEquals(
        TreeMap.of(R0, SampleCaps.atClient(SampleCaps.MIGRATED)), scene.at(C1).caps().get(A).get());
    assertEquals(TreeMap.empty(), scene.at(R1).sessionMap().capsOn(A));
  }

  /// Returns a scene in which only rank 1 has failed.
  private static Fixture one(Repair... repairs) {
    return Comeback.failed(Fixture.of("clientGather", repairs), R1);
  }

  @Test
  void aSurvivorTakesNoCapOfAClientWithoutASession() {
    var scene = one().rest();
    assertEquals(TreeMap.empty(), caps(scene));
    assertEquals(TreeMap.empty(), scene.at(C1).caps());
  }

  @Test
  void withTheRepairASurvivorOpensTheSessionFirst() {
    var scene = one(Repair.OpenRejoinSessions);
    assertEquals(
        Vector.of(new Entry.ERejoinSessions(NEW)),
        scene.until(R0, RejoinSessionsTest::opens).at(R0).journal());
    var rest = scene.rest();
    assertEquals(TreeMap.of(C1, SampleCaps.MIGRATED), caps(rest));
    assertEquals(
        TreeMap.of(R0, SampleCaps.atClient(SampleCaps.MIGRATED)), rest.at(C1).caps().get(A).get());
  }

  /// Returns a scene in which rank 1 restarts while rank 0, which has opened its own client's
  /// session, is still in rejoin.
  private static Fixture late(Repair... repairs) {
    var opening =
        Comeback.failed(Fixture.of("clientsGather", repairs), R0)
            .until(R0, RejoinSessionsTest::opens);
    assertEquals(Vector.of(new Entry.ERejoinSessions(TreeMap.of(C2, 0))), opening.at(R0).journal());
    return Comeback.sees(Comeback.failed(opening, R1), R0)
        .then(new Event.RejoinOpenSessionsFinish(R0));
  }

  @Test
  void aClientReportedAfterTheSessionsOpenGetsNoCap() {
    var scene = late().rest();
    assertEquals(TreeSet.of(C2), caps(scene).keySet());
    assertEquals(TreeMap.empty(), scene.at(C1).caps());
  }

  @Test
  void aLateClientGetsACapWithOpenSessionsAgain() {
    var scene = late(Repair.OpenSessionsAgain).rest();
    assertEquals(TreeSet.of(C1, C2), caps(scene).keySet());
  }

  private static Fixture twice() {
    var noted = both("clientGather").until(R0, RejoinSessionsTest::opens);
    return Comeback.sees(Comeback.failed(noted, R1), R0);
  }

  @Test
  void capsFromARankThatFailsAgainAreKept() {
    assertEquals(TreeSet.of(R1), twice().at(R0).sessionMap().rejoin().ranks());
  }

  @Test
  void capsFromARankThatFailsAgainAreDroppedWithForgetRejoinedCaps() {
    var noted =
        Comeback.failed(
                Comeback.failed(Fixture.of("clientGather", Repair.ForgetRejoinedCaps), R0), R1)
            .until(R0, RejoinSessionsTest::opens);
    var scene = Comeback.sees(Comeback.failed(noted, R1), R0);
    assertEquals(TreeSet.empty(), scene.at(R0).sessionMap().rejoin().ranks());
  }

  @Test
  void anActiveRankKeepsNoRejoinState() {
    var scene = both("clientGather").rest();
    assertEquals(Rejoin.NONE, scene.at(R0).sessionMap().rejoin());
    assertEquals(Rejoin.NONE, scene.at(R1).sessionMap().rejoin());
  }

  /// Returns a scene in which rank 0 is active before its new session is durable, having asked for
  /// that state before rank 1 restarted again.
  private static Fixture early(Repair... repairs) {
    var noted =
        Comeback.failed(Comeback.failed(Fixture.of("clientGather", repairs), R0), R1)
            .until(R0, RejoinSessionsTest::opens);
    return noted.with(R0, m -> m.withMap(m.map().withState(R0, State.ACTIVE)));
  }

  @Test
  void aRankThatServesBeforeItsSessionsAreOpenAborts() {
    assertEquals(
        died(Assertion.RejoinGatherFinishState),
        early().step(new Event.RejoinOpenSessionsFinish(R0)));
  }

  /// Returns a scene in which rank 0 has acknowledged all rejoin messages before its new session is
  /// durable, because rank 1 restarted again without caps.
  private static Fixture answered() {
    return both("clientGather")
        .until(R0, RejoinSessionsTest::opens)
        .with(R0, m -> m.withRecovery(m.recovery().withRejoinAckGather(TreeSet.empty())));
  }

  @Test
  void aRankThatHasAckedBeforeItsSessionsAreOpenAborts() {
    assertEquals(
        died(Assertion.RejoinGatherFinishAnswered),
        answered().step(new Event.RejoinOpenSessionsFinish(R0)));
  }

  @Test
  void reefDoesNotAckARejoinASecondTime() {
    var scene =
        answered()
            .with(R0, m -> m.withRecovery(m.recovery().withRejoinAckSent(TreeSet.of(R1))))
            .onReef()
            .then(new Event.RejoinOpenSessionsFinish(R0));
    assertEquals(null, scene.at(R0).assertion());
    assertEquals(answered().channel(R0, R1), scene.channel(R0, R1));
  }

  @Test
  void withTheRepairTheRejoinIsAcknowledgedAfterTheSessionsOpen() {
    var scene = early(Repair.OpenRejoinSessions).then(new Event.RejoinOpenSessionsFinish(R0));
    assertEquals(TreeSet.of(C1), caps(scene).keySet());
    assertEquals(TreeSet.of(R1), scene.at(R0).recovery().rejoinAckGather());
  }

  @Test
  void aPeerWithoutCapsIsAlsoAcknowledgedAfterTheSessionsOpen() {
    var scene =
        early(Repair.OpenRejoinSessions)
            .with(R0, m -> m.withSessionMap(m.sessionMap().withoutRejoined(R1)))
            .then(new Event.RejoinOpenSessionsFinish(R0));
    var ack = (Message.MMDSCacheRejoinAck) scene.channel(R0, R1).last();
    assertEquals(TreeMap.empty(), ack.imported());
  }

  @Test
  void anAckAboutACapThatWasNotSentAborts() {
    var scene = Comeback.until(Comeback.booted(Fixture.of("bound"), R1), R1, State.REJOIN);
    var ack =
        new Message.MMDSCacheRejoinAck(
            0, 0, 0, TreeMap.empty(), TreeMap.of(A, TreeMap.of(C1, new Cap.Imported(1, 1, 1, 1))));
    assertEquals(
        died(Assertion.HandleCacheRejoinAckCaps),
        Comeback.hears(scene, new Event.HandleCacheRejoinAck(R1, R0), ack));
  }

  @Test
  void aCapOnAnInodeOfAnotherRankAborts() {
    var scene =
        Comeback.sees(
            Comeback.until(Comeback.booted(Fixture.of("clientGather"), R1), R1, State.RECONNECT),
            R0);
    var weak =
        new Message.MMDSCacheRejoin(
            0, 0, 0, /* strong= */ false, TreeMap.of(ROOT, 0), TreeMap.of(B, TreeMap.of(C1, 1)));
    assertEquals(
        died(Assertion.HandleCacheRejoinCaps),
        Comeback.hears(scene, new Event.HandleCacheRejoin(R0, R1), weak));
  }
}
