package tern.kernel.session;

import static lombok.AccessLevel.PACKAGE;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Flush;
import tern.kernel.Internal;

/// A client's session at a rank.
///
/// TLA+: `mds[r].sessionMap.sessions[c]`. Ceph: `Session`.
///
/// @param state the session's state
/// @param stateSeq the number of state changes so far
/// @param importing the import count: the number of imports in progress that use the session, which
///   cannot be killed until this is 0
/// @param connected whether the client has a connection
/// @param outbox the messages to send when the client connects
/// @param pushSeq the number of cap messages sent to the client
/// @param flushes the flushes that wait for the client's acknowledgement
/// @param closeDeferred whether the client asked to close the session while an import was using it;
///   set only under the repair `DeferClose`
@With(PACKAGE)
public record Session(
    State state,
    int stateSeq,
    int importing,
    boolean connected,
    Vector<Call> outbox,
    int pushSeq,
    TreeSet<Waiting> flushes,
    boolean closeDeferred) {

  /// The state of a session. Ceph: `Session::STATE_...`.
  public enum State {
    /// The session does not exist.
    CLOSED,
    /// The opening of the session is being journalled.
    OPENING,
    /// The session is open.
    OPEN,
    /// The client has not renewed its lease.
    STALE,
    /// The end of the session is being journalled, and the client is not fenced: the rank is
    /// stopping, the client asked for it, or a repair closes an unused session.
    CLOSING,
    /// The end of the session is being journalled, because the client has not renewed it or is
    /// blacklisted.
    KILLING;

    /// Whether the session is open or stale.
    boolean isOpened() {
      return this == OPEN || this == STALE;
    }

    /// Whether the session is opening, open or stale. TLA+: `Opens`.
    boolean opens() {
      return this == OPENING || isOpened();
    }

    @Override
    public String toString() {
      return switch (this) {
        case CLOSED -> "closed";
        case OPENING -> "opening";
        case OPEN -> "open";
        case STALE -> "stale";
        case CLOSING -> "closing";
        case KILLING -> "killing";
      };
    }
  }

  /// A wait for this session to be flushed, which ends when the client acknowledges the flush
  /// message `seq`. It belongs to attempt `tid` to export `dir`, unless `dir` is [Dir#NONE].
  public record Waiting(int seq, Dir dir, int tid) implements Comparable<Waiting> {
    @Override
    public int compareTo(Waiting other) {
      int bySeq = Integer.compare(seq, other.seq);
      return bySeq != 0 ? bySeq : flush().compareTo(other.flush());
    }

    /// Whether the flush follows a notice that a cap has moved, and so belongs to no export.
    @Internal
    public boolean isOfNotice() {
      return dir.equals(Dir.NONE);
    }

    /// Returns the [Flush] that identifies the waiting export attempt.
    Flush flush() {
      return new Flush(dir, tid);
    }
  }

  /// The value for a client that has no session. TLA+: `NewSession`.
  static final Session NEW =
      new Session(
          State.CLOSED,
          /* stateSeq= */ 0,
          /* importing= */ 0,
          /* connected= */ false,
          /* outbox= */ Vector.empty(),
          /* pushSeq= */ 0,
          /* flushes= */ TreeSet.empty(),
          /* closeDeferred= */ false);

  /// Returns an open, connected session, for the initial state. TLA+: `FirstSessionMap`.
  public static Session first() {
    return new Session(
        State.OPEN,
        /* stateSeq= */ 1,
        /* importing= */ 0,
        /* connected= */ true,
        /* outbox= */ Vector.empty(),
        /* pushSeq= */ 0,
        /* flushes= */ TreeSet.empty(),
        /* closeDeferred= */ false);
  }

  /// Returns a session as journal replay restores it: open, but not connected. TLA+:
  /// `ReplayedSessions`.
  static Session replayed() {
    return new Session(
        State.OPEN,
        /* stateSeq= */ 1,
        /* importing= */ 0,
        /* connected= */ false,
        /* outbox= */ Vector.empty(),
        /* pushSeq= */ 0,
        /* flushes= */ TreeSet.empty(),
        /* closeDeferred= */ false);
  }

  /// Whether an exporter sends this session's client a flush message: the session must be open and
  /// connected. TLA+: `Flushable`.
  boolean isFlushable() {
    return state == State.OPEN && connected;
  }

  /// Returns a copy in another state, with the next `stateSeq`. TLA+: `Enter`.
  Session enter(State next) {
    return withState(next).withStateSeq(stateSeq + 1);
  }

  /// Returns a copy whose import count is changed by `more`, which may be negative. The session
  /// cannot be killed while this count is positive. Ceph: `Session::inc_importing`,
  /// `dec_importing`.
  Session marked(int more) {
    return withImporting(importing + more);
  }

  /// Returns a connected copy with an empty outbox.
  Session accepted() {
    return withConnected(true).withOutbox(Vector.empty());
  }

  /// Returns a copy with a message appended to the outbox.
  Session saying(Call call) {
    return withOutbox(outbox.append(call));
  }

  /// Returns a copy that counts one more cap message.
  Session counted() {
    return withPushSeq(pushSeq + 1);
  }
}
