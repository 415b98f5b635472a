package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.say;
import static tern.kernel.Fixture.taken;
import static tern.kernel.session.SessionFixtures.in;
import static tern.kernel.session.SessionFixtures.withSession;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.journal.Entry;
import tern.kernel.session.Session.State;

final class SessionLoggedTest {
  private static final Event.AtRank LOGGED = new Event.SessionLogged(R0);

  private static Fixture logging(Session session, boolean open, int stateSeq) {
    return withSession(Fixture.of("client"), R0, session)
        .with(R0, m -> m.withJournal(Vector.of(new Entry.ESession(C1, open, stateSeq))));
  }

  private static Mds written(Fixture scene) {
    var m = scene.at(R0);
    return m.withJournal(Vector.empty()).withSessionMap(m.sessionMap().replay(m.journal().head()));
  }

  /// Returns the rank's expected state without the client's session and caps.
  private static Mds without(Fixture scene) {
    return written(scene)
        .withSessionMap(new SessionMap(TreeMap.empty(), TreeMap.empty(), 1, TreeMap.empty()));
  }

  @Test
  void aLoggedOpenOpensTheSessionAndTellsTheClient() {
    var scene = logging(in(State.OPENING), true, 3);
    assertEquals(
        taken(
            withSession(written(scene), in(State.OPENING).enter(State.OPEN)),
            say(C1, new Call.SessionOpen())),
        scene.step(LOGGED));
  }

  @Test
  void aSessionThatWasKilledIsGoneWithItsCaps() {
    var scene = logging(in(State.KILLING), false, 3);
    assertEquals(taken(without(scene)), scene.step(LOGGED));
  }

  @Test
  void aClientIsToldThatItsSessionHasClosed() {
    var scene = logging(in(State.CLOSING), false, 3);
    assertEquals(taken(without(scene), say(C1, new Call.SessionClose())), scene.step(LOGGED));
  }

  @Test
  void anUnconnectedClientIsNotToldThatItsSessionHasClosed() {
    var silent =
        new Session(
            State.CLOSING,
            3,
            0,
            /* connected= */ false,
            Vector.empty(),
            0,
            TreeSet.empty(),
            /* closeDeferred= */ false);
    var scene = logging(silent, false, 3);
    assertEquals(taken(without(scene)), scene.step(LOGGED));
  }

  @Test
  void aSessionThatHasChangedSinceIsLeftAlone() {
    for (var state : Vector.of(State.OPENING, State.OPEN, State.CLOSING)) {
      var scene = logging(in(state), false, 2);
      assertEquals(taken(written(scene)), scene.step(LOGGED), state.toString());
    }
  }

  @Test
  void aSessionThatIsGoneStaysGone() {
    var scene = logging(in(State.OPEN), true, 3).with(R0, m -> m.withSessionMap(SessionMap.NONE));
    assertEquals(taken(written(scene)), scene.step(LOGGED));
  }

  @Test
  void sessionLoggedIsDisabledUnlessASessionEntryIsDue() {
    assertEquals(disabled("mds[r].journal # <<>>"), Fixture.of("client").step(LOGGED));
    var other =
        Fixture.of("client")
            .with(R0, m -> m.withJournal(Vector.of(new Entry.ExportGo(Fixture.A, 1))));
    assertEquals(disabled("journal[i].kind \\in kinds"), other.step(LOGGED));
  }
}
