package tern.kernel.session;

import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.session.Session.State;

/// Test fixtures for a client's session at a rank.
final class SessionFixtures {
  /// A flush that waits until its client has acknowledged one cap message.
  static final Session.Waiting WAITING = new Session.Waiting(1, A, 1);

  static final Call.CapImport CAP_IMPORT =
      new Call.CapImport(A, 1, 1, 1, new Cap.Peer(1, 1, 0, R0, 0));

  private SessionFixtures() {}

  /// Returns a connected session in the given state, with `stateSeq` 3.
  static Session in(State state) {
    return new Session(
        state,
        3,
        0,
        /* connected= */ true,
        Vector.empty(),
        0,
        TreeSet.empty(),
        /* closeDeferred= */ false);
  }

  /// Returns an open session without a connection, with the given messages queued.
  static Session unconnected(Call... outbox) {
    return new Session(
        State.OPEN,
        2,
        0,
        /* connected= */ false,
        Vector.of(outbox),
        1,
        TreeSet.empty(),
        /* closeDeferred= */ false);
  }

  /// Returns a session whose client has yet to acknowledge a flush.
  static Session flushing(State state) {
    return in(state).counted().withFlushes(TreeSet.of(WAITING));
  }

  static Mds withSession(Mds m, Session session) {
    return m.withSessionMap(m.sessionMap().put(C1, session));
  }

  static Fixture withSession(Fixture scene, Rank r, Session session) {
    return scene.with(r, m -> withSession(m, session));
  }

  /// Returns a rank's state with the session of client `C1` changed.
  static Mds change(Mds m, UnaryOperator<Session> change) {
    return m.withSessionMap(m.sessionMap().change(C1, change));
  }
}
