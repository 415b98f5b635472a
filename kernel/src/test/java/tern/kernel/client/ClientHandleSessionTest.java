package tern.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.session.Call;

final class ClientHandleSessionTest {
  private static final Rules RULES = Fixture.of("client").model().rules();

  private static final ClientState START = Fixture.of("client").at(C1);

  private static Reaction hears(ClientState k, Rank from, Call call) {
    return Clients.step(RULES, k, new Event.ClientHandleSession(C1, from), call);
  }

  private static Reaction taken(ClientState next, Reaction.Say... said) {
    return new Reaction.Taken(next, Vector.of(said));
  }

  @Test
  void aRequestedSessionOpens() {
    var asked = START.with(R1, Standing.OPENING);
    assertEquals(taken(asked.with(R1, Standing.OPEN)), hears(asked, R1, new Call.SessionOpen()));
  }

  @Test
  void closingASessionRemovesItsCaps() {
    assertEquals(taken(ClientState.NEW), hears(START, R0, new Call.SessionClose()));
  }

  @Test
  void closingASessionKeepsTheCapsOfOtherRanks() {
    var both = START.with(R1, Standing.OPEN).put(A, R1, new ClientState.Held(4, 1, 1));
    var left = both.closed(R1);
    assertEquals(taken(left), hears(both, R1, new Call.SessionClose()));
    assertEquals(START, left);
  }

  @Test
  void aFlushIsAcknowledged() {
    assertEquals(
        taken(START, new Reaction.Say(R0, new Call.FlushMsgAck(3))),
        hears(START, R0, new Call.FlushMsg(3)));
  }

  @Test
  void aMessageWithoutASessionIsDropped() {
    for (var call :
        Vector.of(new Call.SessionOpen(), new Call.SessionClose(), new Call.FlushMsg(1))) {
      assertEquals(taken(START), hears(START, R1, call), call.toString());
    }
  }

  @Test
  void aClientThatIsGoneReceivesNothing() {
    assertEquals(
        new Reaction.Disabled("clients[c].gone"),
        hears(ClientState.GONE, R0, new Call.SessionOpen()));
  }

  @Test
  void theHandlerNeedsAMessageOfItsType() {
    var guard = "Head(calls[c][r].down).type \\in types";
    var scene = Fixture.of("client");
    var event = new Event.ClientHandleSession(C1, R0);
    assertEquals(new Outcome.Disabled(guard), scene.cluster().apply(scene.model(), event));
    assertEquals(
        new Reaction.Disabled(guard),
        Clients.step(RULES, START, new Event.ClientHandleCaps(C1, R0), new Call.SessionOpen()));
  }
}
