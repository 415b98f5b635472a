package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.C2;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.say;
import static tern.kernel.Fixture.taken;
import static tern.kernel.session.SessionFixtures.CAP_IMPORT;
import static tern.kernel.session.SessionFixtures.flushing;
import static tern.kernel.session.SessionFixtures.in;
import static tern.kernel.session.SessionFixtures.unconnected;
import static tern.kernel.session.SessionFixtures.withSession;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Flush;
import tern.kernel.MdsMap;
import tern.kernel.journal.Entry;
import tern.kernel.session.Session.State;

final class HandleClientSessionTest {
  private static final Event.AtRank HEARD = new Event.HandleClientSession(R1, C1);

  private static Fixture asked() {
    return Fixture.of("client").says(C1, R1, new Call.RequestOpen());
  }

  private static Fixture acknowledged(int seq) {
    return Fixture.of("client").says(C1, R1, new Call.FlushMsgAck(seq));
  }

  @Test
  void aSessionThatAClientAsksForIsLogged() {
    var opening = Session.NEW.enter(State.OPENING).accepted();
    var expected =
        withSession(asked().at(R1), opening)
            .withJournal(Vector.of(new Entry.ESession(C1, /* open= */ true, 1)));
    assertEquals(taken(expected), asked().step(HEARD));
  }

  @Test
  void queuedMessagesAreSentWhenTheClientRequestsASession() {
    var scene = withSession(asked(), R1, unconnected(new Call.SessionOpen(), CAP_IMPORT));
    assertEquals(
        taken(
            withSession(scene.at(R1), unconnected().accepted()),
            say(C1, new Call.SessionOpen()),
            say(C1, CAP_IMPORT)),
        scene.step(HEARD));
  }

  @Test
  void anOpeningOpenOrKillingSessionIsNotOpenedAgain() {
    for (var state : Vector.of(State.OPENING, State.OPEN, State.KILLING)) {
      var scene = withSession(asked(), R1, in(state));
      assertEquals(taken(scene.at(R1)), scene.step(HEARD), state.toString());
    }
  }

  @Test
  void aSessionThatClosesIsOpenedAgain() {
    var scene = withSession(asked(), R1, in(State.CLOSING));
    var expected =
        withSession(scene.at(R1), in(State.CLOSING).enter(State.OPENING))
            .withJournal(Vector.of(new Entry.ESession(C1, /* open= */ true, 4)));
    assertEquals(taken(expected), scene.step(HEARD));
  }

  @Test
  void aStoppingRankOpensNoSession() {
    var stopping = asked().with(R1, m -> m.withMap(m.map().withState(R1, MdsMap.State.STOPPING)));
    assertEquals(taken(stopping.at(R1)), stopping.step(HEARD));
  }

  @Test
  void aFlushEndsWhenTheLastClientAcksAllItsMessages() {
    var scene = withSession(acknowledged(1), R1, flushing(State.OPEN));
    var heard = withSession(scene.at(R1), in(State.OPEN).counted());
    assertEquals(taken(heard.withFlushes(TreeSet.of(new Flush(A, 1)))), scene.step(HEARD));
    var two = scene.with(R1, m -> m.withSessionMap(m.sessionMap().put(C2, flushing(State.OPEN))));
    assertEquals(
        taken(withSession(two.at(R1), in(State.OPEN).counted())),
        two.step(HEARD),
        "another is owed");
  }

  @Test
  void anAckOfAnEarlierMessageDoesNotEndTheFlush() {
    var scene = withSession(acknowledged(0), R1, flushing(State.OPEN));
    assertEquals(taken(scene.at(R1)), scene.step(HEARD));
  }

  @Test
  void anAckWithoutASessionIsDropped() {
    assertEquals(taken(acknowledged(1).at(R1)), acknowledged(1).step(HEARD));
  }

  @Test
  void onlyASessionMessageEnablesTheHandler() {
    var guard = disabled("Head(calls[c][r].up).type \\in types");
    assertEquals(guard, Fixture.of("client").step(HEARD));
    assertEquals(guard, Fixture.of("client").says(C1, R1, new Call.Accept()).step(HEARD));
  }

  @Test
  void aRecoveringRankHandlesNoSessionMessage() {
    var scene = asked().with(R1, m -> m.withMap(m.map().withState(R1, MdsMap.State.REJOIN)));
    assertEquals(disabled("State(mds[r]) \\in states"), scene.step(HEARD));
  }

  @Test
  void aFlushOfTheFirstClientIsAskedForAndAnsweredOnOneConnection() {
    var scene =
        Fixture.of("client")
            .then(new Event.ExportDir(R0, A, R1))
            .until(R0, m -> m.sessionMap().session(C1).flushes().nonEmpty());
    assertEquals(Vector.of(new Call.FlushMsg(0)), scene.line(C1, R0).down());
    var answered = scene.then(new Event.ClientHandleSession(C1, R0));
    assertEquals(Vector.of(new Call.FlushMsgAck(0)), answered.line(C1, R0).up());
    var over = answered.then(new Event.HandleClientSession(R0, C1));
    assertEquals(TreeSet.of(new Flush(A, 1)), over.at(R0).flushes());
    assertEquals(Vector.empty(), over.line(C1, R0).up());
  }
}
