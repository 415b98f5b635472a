package tern.checker.lab.validate;

import static java.util.Objects.requireNonNull;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.validate.CandidateRun.Mail;
import tern.checker.lab.validate.Span.LoggedEvent;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Network;
import tern.kernel.journal.Entry;
import tern.kernel.queue.ExportBase;
import tern.kernel.queue.ExportQueue;

/// The kernel's events for the logged events of one span.
///
/// @param allowed the departures that a move may make
/// @param epoch the kernel's epoch of the map that the rank has in this span
record EventInference(Recording recording, Span span, Set<AllowedDeviation> allowed, int epoch) {
  private Rank r() {
    return span.rank();
  }

  /// Returns the moves for a logged event. Each throws a [LogMismatch] if it is impossible.
  List<UnaryOperator<CandidateRun>> of(LoggedEvent logged) {
    var r = r();
    var d = recording.dir(logged.ino);
    var at = logged.at;
    return switch (logged.kind) {
      case RECEIVE -> List.of(c -> receive(c, logged, false), c -> receive(c, logged, true));
      case MAP -> List.of(c -> map(c, at, false), c -> map(c, at, true));
      case HALT -> only(new Event.Halt(r), at);
      case START -> only(new Event.ExportDir(r, d, logged.attempts.getFirst().peer), at);
      case RETRY -> List.of(c -> retry(c, logged, d));
      case FROZEN ->
          List.of(c -> run(c, it -> it instanceof Context.ExportFrozen x && x.dir().equals(d), at));
      case FLUSHED -> only(new Event.ExportSessionsFlushed(r, d), at);
      case SYNCED -> List.of(c -> sync(c, d, at));
      case EXPORT_LOGGED -> only(new Event.ExportLoggedFinish(r), at);
      case IMPORT_LOGGED -> only(new Event.ImportLoggedStart(r), at);
      case RESUME_DISCOVER ->
          List.of(c -> run(c, Context.ResumeExportDiscover.class::isInstance, at));
      case RESUME_PREP -> List.of(c -> run(c, Context.ResumeExportPrep.class::isInstance, at));
      case STALE ->
          List.of(c ->
              take(
                  c.infer(new Event.RemoteWaiter(r, d)),
                  new Event.FindStaleExportFreeze(r, d),
                  at));
      case PIN -> only(new Event.PinSubtree(r, d), at);
      case UNPIN -> only(new Event.UnpinSubtree(r, d), at);
      case READ_ONLY -> only(new Event.ForceReadonly(r), at);
      case STOP -> only(new Event.ShutdownPass(r), at);
      case TRIM_INODE -> List.of(c -> c.mds(r).inodes().containsKey(d) ? trim(c, d, true, at) : c);
      case TRIM_DIRFRAG -> List.of(c -> c.mds(r).holds(d) ? trim(c, d, false, at) : c);
      case FREEZE -> List.of(c -> unpin(c, d, at));
      case SEND -> List.of(c -> c, c -> send(c, requireNonNull(logged.message)));
    };
  }

  /// Keeps the kernel from exporting the rest of a split directory, if an export pin forbids that
  /// in Ceph. The kernel's pins forbid exports only if they are part of the topology.
  CandidateRun dropPinned(CandidateRun start) {
    var c = start;
    if (allowed.contains(AllowedDeviation.CHANGED_PIN)) {
      for (var refusal : span.pinned.entrySet()) {
        var queue = withoutRest(c.mds(r()).exportQueue(), recording.dir(refusal.getKey()));
        c =
            c.edit(
                AllowedDeviation.CHANGED_PIN,
                refusal.getValue(),
                r(),
                m -> m.withExportQueue(queue));
      }
    }
    return c;
  }

  private static ExportQueue withoutRest(ExportQueue q, Dir d) {
    // The rest of a split is not queued if the split belongs to an earlier generation of the queue.
    var splits =
        q.splits()
            .mapValues(it ->
                it.dir().equals(d)
                    ? new ExportBase(d, it.dest(), it.pending(), q.gen() - 1, false)
                    : it);
    var entries = q.entries().reject(it -> it.dir().equals(d));
    return new ExportQueue(
        entries, q.gen(), q.locking(), q.exporting(), q.maxSize(), q.sizes(), q.parents(), splits);
  }

  private List<UnaryOperator<CandidateRun>> only(Event event, LogEntry at) {
    return List.of(c -> take(c, event, at));
  }

  private CandidateRun take(CandidateRun c, Event event, LogEntry at) {
    return ready(c, event).take(event, true, at);
  }

  /// Takes a step of an anonymous request, which no line shows.
  private CandidateRun imply(CandidateRun c, Event event, LogEntry at) {
    return ready(c, event).take(event, false, at);
  }

  /// Takes the steps that must precede an event, but that the log does not show.
  private CandidateRun ready(CandidateRun start, Event event) {
    var c = start.mds(r()).draining() ? runQuiet(start, _ -> false) : start;
    while ((event instanceof Event.Completes || event instanceof Event.ShutdownPass)
        && Enabled.completedBy(c.mds(r()), event).isEmpty()
        && c.can(new Event.JournalSafe(r()))) {
      c = c.infer(new Event.JournalSafe(r()));
    }
    return c;
  }

  /// Runs the continuations that have no logged event, up to one that has a logged event or is
  /// `wanted`.
  CandidateRun runQuiet(CandidateRun start, Predicate<Context> wanted) {
    var c = start;
    while (c.cluster().isAlive()
        && c.mds(r()).contexts().headOption().filter(wanted.negate()).exists(isQuiet(c.mds(r())))) {
      var head = c.mds(r()).contexts().head();
      c = c.take(Enabled.run(r(), head), false, span.at);
    }
    return c;
  }

  private static Predicate<Context> isQuiet(Mds m) {
    return context ->
        switch (context) {
          case Context.EndLookUp _, Context.RetryDiscover _, Context.RetryDiscoverPath _ -> true;
          case Context.DispatchExportDir it ->
              !m.exports().get(it.dir()).exists(e -> e.tid() == it.tid());
          default -> false;
        };
  }

  private CandidateRun run(CandidateRun start, Predicate<Context> wanted, LogEntry at) {
    var c = runQuiet(start, wanted);
    var queue = c.mds(r()).contexts();
    if (!queue.headOption().exists(wanted)) {
      throw new LogMismatch(
          at, "the kernel has not queued this work" + (queue.exists(wanted) ? " first" : ""));
    }
    return c.take(Enabled.run(r(), queue.head()), true, at);
  }

  private CandidateRun sync(CandidateRun start, Dir d, LogEntry at) {
    var event = new Event.ExportGoSynced(r());
    var c = ready(start, event);
    var journal = c.mds(r()).journal();
    int i = journal.indexWhere(it -> it instanceof Entry.ExportGo go && go.dir().equals(d));
    if (i > 0 && !allowed.contains(AllowedDeviation.JOURNAL_ORDER)) {
      throw new LogMismatch(
          at, "the kernel must first complete an earlier entry or sync of the journal");
    } else if (i > 0) {
      c =
          c.edit(
              AllowedDeviation.JOURNAL_ORDER,
              at,
              r(),
              m -> m.withJournal(journal.removeAt(i).prepend(journal.get(i))));
    }
    return c.take(event, true, at);
  }

  // Messages and maps

  private CandidateRun receive(CandidateRun start, LoggedEvent logged, boolean trims) {
    var sent = requireNonNull(logged.message).otherEnd;
    if (sent == null) {
      throw new LogMismatch(
          logged.at,
          "the log of rank %s does not send %s; is it cut off?"
              .formatted(logged.message.peer, logged.message.text));
    }
    var from = logged.message.peer;
    var messages = start.inFlight().getOrElse(sent, Vector.empty());
    var c = start.with(start.unsent(), start.inFlight().remove(sent));
    for (var message : messages) {
      var event = Enabled.deliveries(r(), from, message).head();
      // A reply can overtake the map that its sender has seen.
      c = ready(see(c, r(), message.epoch()), event);
      if (c.mds(r()).draining() && allowed.contains(AllowedDeviation.STEP_ORDER)) {
        c = c.edit(AllowedDeviation.STEP_ORDER, logged.at, r(), m -> m.withDraining(false));
      }
      while (!Network.channel(c.cluster().net(), from, r()).headOption().forAll(message::equals)) {
        var drop = new Event.DropStale(r(), from);
        if (!c.can(drop) && !allowed.contains(AllowedDeviation.MESSAGE_ORDER)) {
          throw new LogMismatch(
              logged.at,
              "the kernel must first deliver an earlier message from rank %s".formatted(from));
        }
        c = c.can(drop) ? c.infer(drop) : c.overtake(new Mail(from, r(), message), logged.at);
      }
      c = c.take(trims ? trimming(event, logged.at) : event, true, logged.at);
    }
    return c;
  }

  private Event trimming(Event event, LogEntry at) {
    return Enabled.andTrim(event)
        .filter(_ -> span.has(Span.Kind.TRIM_INODE) || span.has(Span.Kind.TRIM_DIRFRAG))
        .getOrElseThrow(() -> new LogMismatch(at, "the step does not trim"));
  }

  /// Has a rank see the kernel's map of an epoch, if that is pending.
  static CandidateRun see(CandidateRun c, Rank r, int epoch) {
    int k = pending(c, r, epoch);
    return k == 0 ? c : c.infer(new Event.HandleMdsMap(r, k));
  }

  private static int pending(CandidateRun c, Rank r, int epoch) {
    return c.cluster().maps().get(r).get().count(map -> map.epoch() <= epoch);
  }

  private CandidateRun map(CandidateRun start, LogEntry at, boolean trims) {
    int k = pending(start, r(), epoch);
    if (k == 0) {
      return start;
    }
    var event = Enabled.map(start.mds(r()), k);
    boolean boots = start.mds(r()).halted();
    var replay =
        new JournalComparison(
            recording, span.incarnation, allowed.contains(AllowedDeviation.JOURNAL_ORDER));
    var c =
        boots && replay.anyOrder()
            ? start.correct(AllowedDeviation.JOURNAL_ORDER, at, r(), t -> t)
            : start;
    for (int n = boots ? replay.survivors(start, at) : 0; n > 0; n--) {
      c = c.take(new Event.SurviveJournal(r()), false, at);
    }
    return take(c, trims ? trimming(event, at) : event, at);
  }

  /// Takes the step of the environment that sends a discover or a dentry's link.
  private CandidateRun send(CandidateRun c, Span.LoggedMessage message) {
    var words = message.says.split(" ", -1);
    var d = new Dir(words[words.length - 1]);
    return take(
        c,
        words[0].equals("dentry_link")
            ? new Event.SendDentryLink(r(), d, message.peer)
            : words[1].equals(words[2])
                ? new Event.LookUpDirfrag(r(), d)
                : new Event.LookUpInode(r(), d),
        message.at);
  }

  private CandidateRun trim(CandidateRun start, Dir d, boolean inode, LogEntry at) {
    var r = r();
    Event event =
        start.mds(r).state() == MdsMap.State.STOPPING
            ? inode ? new Event.ShutdownTrimInode(r, d) : new Event.ShutdownTrimDirfrag(r, d)
            : inode ? new Event.TrimInode(r, d) : new Event.TrimDirfrag(r, d);
    return take(start, event, at);
  }

  private CandidateRun retry(CandidateRun start, LoggedEvent logged, Dir d) {
    var m = start.mds(r());
    Predicate<Context> wanted =
        it ->
            it instanceof Context.DispatchExportDir x && x.dir().equals(d) && !isQuiet(m).test(it);
    var peers = m.remoteRequests().unanswered(d);
    if (m.contexts().exists(wanted) || peers.isEmpty()) {
      return run(start, wanted, logged.at);
    }
    return logged.attempts.getFirst().outcome == Span.Outcome.AWAITS_LOCK
        ? start
        : imply(start, new Event.ScatterAcked(r(), d, peers.head()), logged.at);
  }

  /// Ends the requests that keep the subtree at `d` from freezing.
  private CandidateRun unpin(CandidateRun start, Dir d, LogEntry at) {
    var m = start.mds(r());
    return m.clientPins()
        .filter(x -> x.equals(d) || m.dirfrag(x).freeze().equals(d))
        .foldLeft(start, (c, x) -> imply(c, new Event.AuthUnpin(r(), x), at));
  }

  /// Ends a span: runs its last continuations, and ends the requests that have served their
  /// purpose.
  CandidateRun settle(CandidateRun start, List<Dir> flushing) {
    var r = r();
    // A rank that becomes active answers discovers at once, not from its queue.
    boolean answers = span.sends.stream().anyMatch(it -> it.says.startsWith("discover_reply"));
    var c =
        span.runsContexts || answers || start.mds(r).draining()
            ? runQuiet(start, _ -> false)
            : start;
    return requests().release(c, flushing);
  }

  InferredRequests requests() {
    return new InferredRequests(recording, r(), allowed.contains(AllowedDeviation.SHARED_LOCK));
  }
}
