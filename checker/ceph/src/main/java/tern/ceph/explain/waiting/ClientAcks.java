package tern.ceph.explain.waiting;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import tern.ceph.trace.describe.Participant;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Enabled;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.kernel.session.Flushing;
import tern.kernel.session.Session;

/// Describes the acks and other messages that rank `r` is waiting for from its clients.
record ClientAcks(ClusterView view, Rank r) {
  /// Returns one [Wait] for each client that has yet to ack an export's session flush. If there is
  /// no such client, returns a single wait for the step that completes the flush.
  List<Wait> flushes(Activity export) {
    var acks = new ArrayList<Wait>();
    var sessions = view.mds(r).sessionMap().sessions();
    sessions.forEach((client, session) ->
        session
            .flushes()
            .findLast(it -> it.dir().equals(export.dir()) && it.tid() == export.attempt())
            .forEach(flush -> acks.add(ack(export, client, flush.seq()))));
    return acks.isEmpty()
        ? List.of(
            new Wait(
                export,
                "the clients to flush their sessions",
                () -> view.step(new Event.ExportSessionsFlushed(r, export.dir())),
                "no flush is pending"))
        : acks;
  }

  /// Returns one [Wait] for each client that has yet to confirm a notice that a cap has moved.
  List<Wait> notices(Activity activity) {
    var acks = new ArrayList<Wait>();
    var sessions = view.mds(r).sessionMap().sessions();
    sessions.forEach((client, session) ->
        session
            .flushes()
            .find(Session.Waiting::isOfNotice)
            .forEach(flush -> acks.add(ack(activity, client, flush.seq()))));
    return acks;
  }

  /// Returns a wait for one client to ack a session flush. The wait is not tied to one phase of the
  /// activity, because an export's begins in `PREPPING` and can continue in `WARNING`.
  private Wait ack(Activity activity, Client c, int seq) {
    IntPredicate answers = ack -> Flushing.answers(view.model().rules(), ack, seq);
    return new Wait(
        activity.inAnyPhase(),
        c + " to ack the flush of its session",
        () ->
            fromClient(
                    c, call -> call instanceof Call.FlushMsgAck(var acked) && answers.test(acked))
                .or(() ->
                    toClient(c, it -> it instanceof Call.FlushMsg(var sent) && answers.test(sent)))
                .or(() ->
                    view.explainedStep(silence(c), List.of(new Event.FindIdleSessions(r, c)))),
        c + " never acks the flush request, and the rank does not resend it");
  }

  private String silence(Client c) {
    return c + (isGone(c) ? " is gone" : " does not know of its session");
  }

  private boolean isGone(Client c) {
    return Participant.of(c).isHalted(view.cluster());
  }

  /// If some client is opening a connection to the rank, returns the next delivery on that client's
  /// channel as a [Blocker].
  Optional<Blocker> connection() {
    return Blocker.first(
        view.model().rules().clients(), c -> fromClient(c, Call.Accept.class::isInstance));
  }

  /// Finds the step that an export awaits from a client whose session has messages queued: the
  /// client's connection, the message that directs it to this rank, or the session's time-out.
  Optional<Blocker> redirection() {
    var queued = view.mds(r).sessionMap().sessions().filterValues(it -> !it.outbox().isEmpty());
    return Blocker.first(queued.keySet(), this::redirection);
  }

  private Optional<Blocker> redirection(Client c) {
    Predicate<Call> redirects =
        call -> call instanceof Call.CapExport it && it.peer().rank().equals(r);
    return fromClient(c, _ -> true)
        .or(() ->
            Blocker.first(view.others(r), q -> new ClientAcks(view, q).toClient(c, redirects)))
        .or(() -> view.explainedStep(silence(c), List.of(new Event.FindIdleSessions(r, c))))
        .or(() -> Blocker.first(view.others(r), this::capsAck));
  }

  private Optional<Blocker> capsAck(Rank holder) {
    return view.inFlight(r, holder, Message.MExportCapsAck.class::isInstance);
  }

  /// If a message that matches `wanted` is in flight from client `c`, returns the next delivery on
  /// that channel as a [Blocker].
  private Optional<Blocker> fromClient(Client c, Predicate<Call> wanted) {
    var up = Calls.line(view.cluster().calls(), c, r).up();
    return up.exists(wanted)
        ? view.explainedStep(behind(up, wanted), List.of(Enabled.hear(r, c, up.head())))
        : Optional.empty();
  }

  /// If a message that matches `wanted` is in flight to client `c`, returns the next delivery on
  /// that channel as a [Blocker].
  private Optional<Blocker> toClient(Client c, Predicate<Call> wanted) {
    var down = Calls.line(view.cluster().calls(), c, r).down();
    return down.exists(wanted) && !isGone(c)
        ? view.explainedStep(behind(down, wanted), Enabled.listen(c, r, Budget.NONE))
        : Optional.empty();
  }

  /// Returns a clause that says that the wanted message is behind others, or an empty string if it
  /// is at the head of its channel.
  private static String behind(Vector<Call> line, Predicate<Call> wanted) {
    var name = line.find(wanted).get().getClass().getSimpleName();
    return wanted.test(line.head()) ? "" : name + " is in flight, behind other messages";
  }
}
