package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.say;
import static tern.kernel.Fixture.taken;
import static tern.kernel.session.SessionFixtures.CAP_IMPORT;
import static tern.kernel.session.SessionFixtures.flushing;
import static tern.kernel.session.SessionFixtures.unconnected;
import static tern.kernel.session.SessionFixtures.withSession;

import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Repair;
import tern.kernel.session.Session.State;

final class HandleAcceptTest {
  private static final Event.AtRank ACCEPTED = new Event.HandleAccept(R1, C1);

  private static Fixture connected(Session session, Repair... repairs) {
    return withSession(Fixture.of("client", repairs).says(C1, R1, new Call.Accept()), R1, session);
  }

  @Test
  void queuedMessagesAreSentInOrder() {
    var scene = connected(unconnected(new Call.SessionOpen(), CAP_IMPORT));
    assertEquals(
        taken(
            withSession(scene.at(R1), unconnected().accepted()),
            say(C1, new Call.SessionOpen()),
            say(C1, CAP_IMPORT)),
        scene.step(ACCEPTED));
  }

  @Test
  void aPendingFlushIsResentOnlyWithTheRepair() {
    var lost = connected(flushing(State.OPEN));
    assertEquals(taken(lost.at(R1)), lost.step(ACCEPTED));
    var resent = connected(flushing(State.OPEN), Repair.ResendFlush);
    assertEquals(taken(resent.at(R1), say(C1, new Call.FlushMsg(1))), resent.step(ACCEPTED));
  }

  @Test
  void withMatchFlushAckEachFlushIsResentAndAcknowledgedSeparately() {
    var first = new Session.Waiting(1, Fixture.A, 1);
    var session =
        flushing(State.OPEN).withFlushes(TreeSet.of(first, new Session.Waiting(2, Fixture.A, 2)));
    var scene = connected(session, Repair.ResendFlush, Repair.MatchFlushAck);
    assertEquals(
        taken(scene.at(R1), say(C1, new Call.FlushMsg(1)), say(C1, new Call.FlushMsg(2))),
        scene.step(ACCEPTED));
    var answered =
        scene
            .then(ACCEPTED)
            .says(C1, R1, new Call.FlushMsgAck(2))
            .then(new Event.HandleClientSession(R1, C1));
    assertEquals(TreeSet.of(first), answered.at(R1).sessionMap().session(C1).flushes());
  }

  @Test
  void theRepairResendsNothingIfNoFlushIsPending() {
    var scene = connected(unconnected().accepted(), Repair.ResendFlush);
    assertEquals(taken(scene.at(R1)), scene.step(ACCEPTED));
  }

  @Test
  void aConnectionWithoutASessionIsIgnored() {
    var scene = Fixture.of("client", Repair.ResendFlush).says(C1, R1, new Call.Accept());
    assertEquals(taken(scene.at(R1)), scene.step(ACCEPTED));
  }

  @Test
  void aSessionRequestIsNotHandledAsAnAccept() {
    assertEquals(
        disabled("Head(calls[c][r].up).type \\in types"),
        Fixture.of("client").says(C1, R1, new Call.RequestOpen()).step(ACCEPTED));
  }
}
