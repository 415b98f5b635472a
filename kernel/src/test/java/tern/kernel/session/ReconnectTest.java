package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.invariant.Invariants;
import tern.kernel.journal.Entry;

/// Tests how clients reconnect to a rank that has restarted.
final class ReconnectTest {
  private static final Cap.Peer FROM_R0 = new Cap.Peer(1, 1, 0, R0, 1);
  private static final Event.AtRank REISSUE = new Event.ReissueCaps(R0);
  private static final Vector<Call> OUTBOX = Vector.of(new Call.SessionOpen());

  /// Returns a scene in which rank 0, which had the client's session and cap, has restarted and
  /// waits for reconnects.
  private static Fixture waiting(Repair... repairs) {
    return recovering(Fixture.of("client", repairs));
  }

  private static Fixture recovering(Fixture scene) {
    return scene
        .then(new Event.Halt(R0), new Event.PublishFailed(R0), new Event.PublishReplay(R0))
        .until(R0, m -> m.state() == State.RECONNECT);
  }

  @Test
  void replayedSessionsAreOpenAndTheirClientsAreAskedToReconnect() {
    var scene = waiting();
    var map = scene.at(R0).sessionMap();
    assertEquals(TreeMap.of(C1, Session.replayed()), map.sessions());
    assertEquals(TreeSet.of(C1), map.reconnectGather());
    assertEquals(new Call.Reconnect(2), scene.line(C1, R0).down().last());
  }

  @Test
  void clientReconnectReportsTheCapsAndResetsTheirCounters() {
    var scene = waiting().then(new Event.ClientReconnect(C1, R0));
    assertEquals(Vector.of(new Call.ClientReconnect(TreeMap.of(A, 1))), scene.line(C1, R0).up());
    assertEquals(
        TreeMap.of(A, TreeMap.of(R0, SampleCaps.atClient(SampleCaps.RECONNECTED))),
        scene.at(C1).caps());
    assertEquals(TreeMap.of(R0, 2), scene.at(C1).instances());
  }

  @Test
  void clientMessagesOnTheOldConnectionAreLost() {
    var scene =
        Fixture.of("client")
            .then(new Event.Halt(R0))
            .says(C1, R0, new Call.FlushMsgAck(0))
            .then(new Event.PublishFailed(R0), new Event.PublishReplay(R0))
            .until(R0, m -> m.state() == State.RECONNECT);
    assertEquals(Vector.empty(), scene.line(C1, R0).up());
  }

  @Test
  void clientMessagesSentBeforeTheReconnectRequestArrivesAreLost() {
    var scene =
        waiting()
            .tells(R1, C1, new Call.CapImport(A, 1, 1, 1, FROM_R0, /* release= */ true))
            .then(new Event.ClientHandleCaps(C1, R1));
    assertEquals(Vector.empty(), scene.line(C1, R0).up());
  }

  @Test
  void handleClientReconnectResumesTheSessionAndTheLastOneEndsThePhase() {
    var scene =
        waiting().then(new Event.ClientReconnect(C1, R0), new Event.HandleClientReconnect(R0, C1));
    var map = scene.at(R0).sessionMap();
    assertTrue(map.session(C1).connected());
    assertEquals(TreeMap.of(A, TreeMap.of(C1, 1)), map.reconnected());
    assertEquals(TreeSet.empty(), map.reconnectGather());
    assertTrue(scene.cluster().monitor().asked().get(R0).contains(State.REJOIN));
  }

  @Test
  void aCapOnAnOwnedInodeKeepsItsId() {
    var scene = waiting().rest();
    assertEquals(TreeMap.of(C1, SampleCaps.RECONNECTED), scene.at(R0).sessionMap().capsOn(A));
    assertEquals(
        TreeMap.of(A, TreeMap.of(R0, SampleCaps.atClient(SampleCaps.RECONNECTED))),
        scene.at(C1).caps());
    assertEquals(0, scene.at(R0).sessionMap().session(C1).pushSeq(), "no cap message");
  }

  @Test
  void reissueCapsSendsOneGrantForAReconnectedCap() {
    var scene = waiting().rest().then(REISSUE);
    assertEquals(Vector.of(new Call.CapGrant(A, 1)), scene.line(C1, R0).down());
    assertEquals(TreeMap.of(C1, SampleCaps.ISSUED), scene.at(R0).sessionMap().capsOn(A));
    assertEquals(1, scene.at(R0).sessionMap().session(C1).pushSeq());
    assertEquals(Fixture.disabled("dirs # {}"), scene.step(REISSUE));
    assertEquals(
        TreeMap.of(A, TreeMap.of(R0, SampleCaps.atClient(SampleCaps.ISSUED))),
        scene.then(new Event.ClientHandleCaps(C1, R0)).at(C1).caps());
  }

  @Test
  void reissueCapsWaitsUntilTheRankIsActive() {
    var scene = waiting().until(R0, m -> !m.sessionMap().caps().isEmpty());
    assertEquals(State.REJOIN, scene.at(R0).state());
    assertFalse(scene.cluster().enabled(scene.model()).contains(REISSUE));
    assertTrue(scene.rest().cluster().enabled(scene.model()).contains(REISSUE));
  }

  @Test
  void reissueCapsSkipsAFreezingSubtreeAndAStaleSession() {
    var scene = waiting().rest();
    var freezing = scene.then(new Event.ExportDir(R0, A, R1));
    var stale = scene.then(new Event.ClientGone(C1), new Event.FindIdleSessions(R0, C1));
    assertEquals(Fixture.disabled("dirs # {}"), freezing.step(REISSUE));
    assertEquals(Fixture.disabled("dirs # {}"), stale.step(REISSUE));
  }

  @Test
  void aGrantForACapThatTheClientLacksChangesNothing() {
    var scene = Fixture.of("clientKnown");
    assertEquals(
        scene.at(C1),
        scene
            .tells(R1, C1, new Call.CapGrant(A, 1))
            .then(new Event.ClientHandleCaps(C1, R1))
            .at(C1));
  }

  @Test
  void aCapFromARejoinMergesWithAReconnectedCapWithoutCountingAMigration() {
    var scene = waiting().rest();
    var came = Rejoin.of(R1, TreeMap.of(A, TreeMap.of(C1, 7)));
    var step =
        RejoinedCaps.importRejoinedCaps(
            Step.begin(scene.model().rules(), scene.at(R0)), came, TreeSet.of(C1));
    assertEquals(TreeMap.of(C1, SampleCaps.ISSUED), step.mds().sessionMap().capsOn(A));
  }

  @Test
  void aClientWithoutAJournalledSessionIsToldThatItIsClosed() {
    var scene =
        waiting()
            .with(
                R0,
                m ->
                    m.withSessionMap(
                        m.sessionMap().remove(C1).withReconnectGather(TreeSet.empty())))
            .then(new Event.ClientReconnect(C1, R0), new Event.HandleClientReconnect(R0, C1));
    assertEquals(new Call.SessionClose(), scene.line(C1, R0).down().last());
    assertEquals(TreeMap.empty(), scene.then(new Event.ClientHandleSession(C1, R0)).at(C1).caps());
  }

  /// Returns a scene in which rank 0 has recovered without the client's reconnect, and has opened a
  /// session for it since.
  private static Fixture late(Session.State state, int importing) {
    var session =
        new Session(
            state,
            2,
            importing,
            /* connected= */ false,
            OUTBOX,
            0,
            TreeSet.empty(),
            /* closeDeferred= */ false);
    return waiting()
        .with(
            R0,
            m ->
                m.withSessionMap(
                    m.sessionMap().put(C1, session).withReconnectGather(TreeSet.empty())))
        .then(new Event.ClientReconnect(C1, R0), new Event.HandleClientReconnect(R0, C1));
  }

  @Test
  void aLateReconnectIsDeniedAndItsOpenSessionKilled() {
    var scene = late(Session.State.OPEN, 0);
    assertEquals(
        OUTBOX.append(new Call.SessionClose()), scene.line(C1, R0).down(), "it has connected");
    assertEquals(Session.State.KILLING, scene.at(R0).sessionMap().session(C1).state());
    assertEquals(Vector.of(new Entry.ESession(C1, /* open= */ false, 3)), scene.at(R0).journal());
  }

  @Test
  void aSessionThatIsOpeningOrImportingIsNotKilled() {
    assertEquals(Vector.empty(), late(Session.State.OPENING, 1).at(R0).journal());
    assertEquals(Vector.empty(), late(Session.State.OPEN, 1).at(R0).journal());
    assertEquals(
        Session.State.OPEN, late(Session.State.OPEN, 1).at(R0).sessionMap().session(C1).state());
  }

  /// Returns a scene in which rank 1 crashed after an import had opened a session that the client
  /// does not know of.
  private static Fixture untold(Repair... repairs) {
    var scene = Fixture.of("client", repairs);
    var start = new Entry.EImportStart(A, TreeSet.empty(), R0, TreeMap.of(C1, 1));
    return scene
        .with(R1, m -> m.withSessionMap(m.sessionMap().replay(start)))
        .then(new Event.Halt(R1), new Event.PublishFailed(R1), new Event.PublishReplay(R1))
        .until(R1, m -> m.state() == State.RECONNECT)
        .then(new Event.ClientReconnect(C1, R1), new Event.ReconnectTick(R1, C1));
  }

  @Test
  void aClientThatWasNeverToldOfItsSessionIsEvicted() {
    assertEquals(TreeSet.of(C1), untold().at(R1).sessionMap().evicted());
  }

  @Test
  void withSpareForcedSessionsARankWithoutSubtreesClosesASessionUnknownToItsClient() {
    var scene = untold(Repair.SpareForcedSessions);
    assertEquals(TreeSet.empty(), scene.at(R1).sessionMap().evicted());
    assertEquals(Session.State.CLOSING, scene.at(R1).sessionMap().session(C1).state());
  }

  @Test
  void aRankThatHasImportedTheCapFencesTheClientEvenIfRepaired() {
    var start = Fixture.of("client", Repair.SpareForcedSessions);
    var scene =
        start
            .then(new Event.ExportDir(R0, A, R1))
            .until(R0, m -> !m.durable().containsKey(A))
            .then(new Event.Halt(R1), new Event.PublishFailed(R1), new Event.PublishReplay(R1))
            .until(R1, m -> m.state() == State.RECONNECT)
            // The client has received no message about the migration.
            .with(C1, _ -> start.at(C1))
            .then(new Event.ClientReconnect(C1, R1), new Event.ReconnectTick(R1, C1));
    assertEquals(Session.State.KILLING, scene.at(R1).sessionMap().session(C1).state());
    assertEquals(Vector.empty(), Invariants.violated(scene.model(), scene.cluster()));
  }

  @Test
  void reconnectTickEndsTheWaitForAClientThatIsGone() {
    var scene = waiting().then(new Event.ClientGone(C1), new Event.ReconnectTick(R0, C1));
    assertEquals(TreeSet.empty(), scene.at(R0).sessionMap().reconnectGather());
    assertEquals(TreeSet.empty(), scene.at(R0).sessionMap().evicted());
  }

  @Test
  void reconnectTickAbortsARankThatAwaitsAClientWithoutASession() {
    var scene =
        waiting()
            .then(new Event.ClientGone(C1))
            .with(R0, m -> m.withSessionMap(m.sessionMap().remove(C1)));
    assertEquals(
        Fixture.died(Assertion.ReconnectTickSession), scene.step(new Event.ReconnectTick(R0, C1)));
  }

  @Test
  void aLiveClientWithASessionDoesNotTimeOut() {
    assertFalse(
        waiting().cluster().enabled(waiting().model()).contains(new Event.ReconnectTick(R0, C1)));
  }

  @Test
  void aRankWithoutSessionsWaitsForNoClient() {
    var scene =
        Fixture.of("client")
            .then(new Event.Halt(R1), new Event.PublishFailed(R1), new Event.PublishReplay(R1))
            .until(R1, m -> m.state() == State.RECONNECT);
    assertEquals(TreeSet.empty(), scene.at(R1).sessionMap().reconnectGather());
    assertEquals(Vector.of(new Call.Reconnect(2)), scene.line(C1, R1).down(), "it calls all");
  }

  @Test
  void aCapOnAnotherRanksInodeMovesThereAndTheClientIsTold() {
    var exported =
        Fixture.of("client")
            .then(new Event.ExportDir(R0, A, R1))
            .until(
                R0,
                m -> m.exports().isEmpty() && m.lastTid() == 1 && m.sessionMap().caps().isEmpty());
    var scene = recovering(exported).rest();
    assertEquals(TreeSet.of(C1), scene.at(R1).sessionMap().capsOn(A).keySet());
    assertEquals(TreeSet.of(R1), scene.at(C1).caps().get(A).get().keySet());
  }

  @Test
  void replayMarksASessionAsForcedOpenOnlyIfAnImportCreatedIt() {
    var start = new Entry.EImportStart(A, TreeSet.empty(), R0, TreeMap.of(C1, 1));
    var opened = new Entry.ESession(C1, /* open= */ true, 1);
    var closed = new Entry.ESession(C1, /* open= */ false, 2);
    assertEquals(TreeMap.of(C1, true), SessionMap.NONE.replay(start).durable());
    assertEquals(TreeMap.of(C1, false), SessionMap.NONE.replay(opened).replay(start).durable());
    assertEquals(TreeMap.empty(), SessionMap.NONE.replay(opened).replay(closed).durable());
  }
}
