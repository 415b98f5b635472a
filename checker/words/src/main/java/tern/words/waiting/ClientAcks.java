package tern.words.waiting;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Enabled;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// The waits of a rank for acks and other messages from its clients.
record ClientAcks(ClusterView view, Rank r) {
  /// Returns the waits of an export for the flush of its clients' sessions.
  List<Wait> flushes(Activity export) {
    var acks = new ArrayList<Wait>();
    for (var session : view.mds(r).sessionMap().sessions()) {
      session
          ._2
          .flushes()
          .filter(it -> it.dir().equals(export.dir()) && it.tid() == export.attempt())
          .lastOption()
          .forEach(flush -> acks.add(ack(export, session._1, flush.seq())));
    }
    return acks.isEmpty()
        ? List.of(
            new Wait(
                export,
                "the clients to flush their sessions",
                () -> view.step(new Event.ExportSessionsFlushed(r, export.dir())),
                "no flush is pending"))
        : acks;
  }

  /// Returns the wait for one client's ack of a flush, which lasts from PREPPING into WARNING.
  private Wait ack(Activity export, Client c, int seq) {
    return new Wait(
        export.inAnyPhase(),
        c + " to ack the flush of its session",
        () ->
            fromClient(c, call -> call instanceof Call.FlushMsgAck(var acked) && acked >= seq)
                .or(() -> toClient(c, it -> it instanceof Call.FlushMsg(var sent) && sent >= seq))
                .or(() -> view.step(c + " is gone", List.of(new Event.FindIdleSessions(r, c)))),
        c + " never acks the flush request, and the rank does not resend it");
  }

  /// Returns the step that a new connection of any client needs next, if one is being opened.
  Optional<Blocker> connection() {
    return Blocker.first(
        view.model().rules().clients(), c -> fromClient(c, Call.Accept.class::isInstance));
  }

  /// Returns the delivery that a wanted message from a client needs next, if one is in flight.
  private Optional<Blocker> fromClient(Client c, Predicate<Call> wanted) {
    var up = Calls.line(view.cluster().calls(), c, r).up();
    return up.exists(wanted)
        ? view.step(behind(up, wanted), List.of(Enabled.hear(r, c, up.head())))
        : Optional.empty();
  }

  /// Returns the delivery that a wanted message to a client needs next, if one is in flight.
  private Optional<Blocker> toClient(Client c, Predicate<Call> wanted) {
    var down = Calls.line(view.cluster().calls(), c, r).down();
    return down.exists(wanted) && !view.cluster().clients().get(c).get().gone()
        ? view.step(behind(down, wanted), Enabled.listen(c, r, Budget.NONE))
        : Optional.empty();
  }

  private static String behind(Vector<Call> line, Predicate<Call> wanted) {
    var name = line.find(wanted).get().getClass().getSimpleName();
    return wanted.test(line.head()) ? "" : name + " is in flight, behind other messages";
  }
}
