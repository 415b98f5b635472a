package tern.kernel.session;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Flush;
import tern.kernel.Repair;
import tern.kernel.Step;

/// The flush of client sessions, by which an exporter confirms that its clients have received all
/// its cap messages.
///
/// TLA+: module `Sessions`.
public final class Flushing {
  private Flushing() {}

  /// Returns the clients that must acknowledge a flush message before the given dirfrags are
  /// exported, in the unrepaired protocol. These are the clients with a cap in the dirfrags and an
  /// open, connected session. TLA+: `FlushClientSessions`. Ceph: `Migrator::get_export_client_set`.
  public static TreeSet<Client> asked(SessionMap clients, TreeSet<Dir> dirs) {
    return clients.clientsIn(dirs).filter(c -> clients.session(c).isFlushable());
  }

  /// Returns the clients that must acknowledge a flush message before the given dirfrags are
  /// exported. With the repair `FlushUnconnected`, this includes clients that are not connected yet
  /// but are sure to connect. TLA+: `Flushable`.
  public static TreeSet<Client> asked(Step t, TreeSet<Dir> dirs) {
    var clients = t.mds().sessionMap();
    boolean awaits = t.rules().repairs(Repair.FlushUnconnected);
    return clients
        .clientsIn(dirs)
        .filter(
            c -> clients.session(c).isFlushable() || (awaits && queuesImport(clients.session(c))));
  }

  /// Whether a session has a queued import message for a cap that arrived with a migrated subtree.
  /// The client is then sure to connect, because the exporter has redirected it to this rank. A cap
  /// handed over by the holder of a replica gives no such guarantee, since the holder may fail
  /// before it redirects the client. TLA+: `QueuesImport`.
  private static boolean queuesImport(Session session) {
    return session.state() == Session.State.OPEN
        && session.outbox().exists(call -> call instanceof Call.CapImport it && !it.release());
  }

  /// Sends a client a flush message on behalf of attempt `tid` to export `d`. TLA+: `FlushSession`.
  /// Ceph: `Server::flush_session`.
  public static Step flushSession(Step t, Client c, Dir d, int tid) {
    int seq = t.mds().sessionMap().session(c).pushSeq();
    var waiting = new Session.Waiting(seq, d, tid);
    return Sessions.tellClient(
        Sessions.change(t, c, s -> s.withFlushes(s.flushes().add(waiting))),
        c,
        new Call.FlushMsg(seq));
  }

  /// Records that a client has received `seq` cap messages, and ends each flush that waited only
  /// for this client. TLA+: `FinishFlush`. Ceph: `Session::clear_flush_waiters`.
  static Step finishFlush(Step t, Client c, int seq) {
    var over = t.mds().sessionMap().session(c).flushes().filter(f -> f.seq() <= seq);
    var left = Sessions.change(t, c, s -> s.withFlushes(s.flushes().removeAll(over)));
    return left.with(m -> {
      var heard =
          TreeSet.ofAll(
              over.toVector().map(Session.Waiting::flush).filter(f -> !isOwed(m.sessionMap(), f)));
      return m.withFlushes(m.flushes().addAll(heard));
    });
  }

  private static boolean isOwed(SessionMap clients, Flush flush) {
    return clients
        .sessions()
        .values()
        .exists(s -> s.flushes().exists(f -> f.flush().equals(flush)));
  }

  /// Repeats a client's unacknowledged flush message, under the repair `ResendFlush`. TLA+:
  /// `FlushAgain`.
  static Step again(Step t, Client c) {
    var owed = t.mds().sessionMap().session(c).flushes();
    return t.rules().repairs(Repair.ResendFlush) && !owed.isEmpty()
        ? Sessions.tellClient(t, c, new Call.FlushMsg(owed.last().seq()))
        : t;
  }
}
