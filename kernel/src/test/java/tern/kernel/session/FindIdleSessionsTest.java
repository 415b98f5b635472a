package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;
import static tern.kernel.session.SessionFixtures.flushing;
import static tern.kernel.session.SessionFixtures.in;
import static tern.kernel.session.SessionFixtures.withSession;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Flush;
import tern.kernel.session.Session.State;

final class FindIdleSessionsTest {
  private static final Event.AtRank IDLE = new Event.FindIdleSessions(R0, C1);
  private static final Event.AtRank IDLE_AT_R1 = new Event.FindIdleSessions(R1, C1);
  private static final Event.AtRank KILL_AT_R1 = new Event.KillSession(R1, C1);

  private static Fixture gone() {
    return Fixture.of("client").then(new Event.ClientGone(C1));
  }

  @Test
  void theSessionOfAClientThatIsGoneIsStaleAndItsCapsStay() {
    var expected = SessionFixtures.change(gone().at(R0), s -> s.enter(State.STALE));
    assertEquals(taken(expected), gone().step(IDLE));
    assertEquals(gone().at(R0).sessionMap().caps(), expected.sessionMap().caps());
  }

  @Test
  void aStaleSessionWakesTheWaitersForItsFlush() {
    var scene = withSession(gone(), R0, flushing(State.OPEN));
    var expected =
        withSession(scene.at(R0), in(State.OPEN).counted().enter(State.STALE))
            .withFlushes(TreeSet.of(new Flush(A, 1)));
    assertEquals(taken(expected), scene.step(IDLE));
  }

  @Test
  void theSessionOfALiveClientDoesNotGoStale() {
    assertEquals(disabled("Lapses(r, c)"), Fixture.of("client").step(IDLE));
  }

  /// Returns a scene in which rank 1 has a session of which the live client does not know.
  private static Fixture unknown(Session session) {
    return withSession(Fixture.of("client"), R1, session);
  }

  @Test
  void aSessionThatItsLiveClientDoesNotKnowGoesStaleAndTheFlushEnds() {
    var after = unknown(flushing(State.OPEN)).then(IDLE_AT_R1).at(R1);
    assertEquals(State.STALE, after.sessionMap().session(C1).state());
    assertEquals(TreeSet.of(new Flush(A, 1)), after.flushes());
  }

  @Test
  void theLiveClientOfAStaleSessionIsEvicted() {
    var never = unknown(in(State.OPEN).withConnected(false));
    var map = never.then(IDLE_AT_R1, KILL_AT_R1).at(R1).sessionMap();
    assertEquals(State.KILLING, map.session(C1).state());
    assertEquals(TreeSet.of(C1), map.evicted());
  }

  @Test
  void aClientThatAsksForItsStaleSessionRenewsIt() {
    var told = new Call.CapExport(A, 1, 0, new Cap.Peer(1, 1, 1, R1, 1));
    var scene =
        unknown(in(State.STALE)).tells(R0, C1, told).then(new Event.ClientHandleCaps(C1, R0));
    assertEquals(disabled("StaysAway(r, c)"), scene.step(KILL_AT_R1));
    var renewed = scene.then(new Event.HandleClientSession(R1, C1));
    assertEquals(State.OPEN, renewed.at(R1).sessionMap().session(C1).state());
  }

  @Test
  void aSessionToWhichAnotherRankMayStillDirectItsClientStaysOpen() {
    var forced = in(State.OPEN).withConnected(false);
    var cap = new Call.CapImport(A, 1, 1, 1, new Cap.Peer(1, 1, 0, R0, 1));
    var degraded = unknown(forced).then(new Event.PublishFailed(R0), new Event.HandleMdsMap(R1, 1));
    for (var scene : Vector.of(unknown(forced.marked(1)), unknown(forced.saying(cap)), degraded)) {
      assertEquals(disabled("Lapses(r, c)"), scene.step(IDLE_AT_R1));
    }
  }

  @Test
  void onlyASessionThatIsOpenGoesStale() {
    for (var state : Vector.of(State.OPENING, State.STALE, State.CLOSING, State.KILLING)) {
      assertEquals(
          disabled("MayFindIdle(mds[r], c)"),
          withSession(gone(), R0, in(state)).step(IDLE),
          state.toString());
    }
    assertEquals(disabled("MayFindIdle(mds[r], c)"), gone().step(IDLE_AT_R1));
  }
}
