package tern.lab.validate;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;
import tern.kernel.queue.ExportBase;
import tern.kernel.queue.ExportQueue;
import tern.lab.log.LogEntry;
import tern.lab.validate.Deliveries.Form;
import tern.lab.validate.ExportAttempt.Outcome;

/// The kernel's steps for the logged events of one span.
///
/// @param epoch the kernel's epoch of the map that the rank has in this span
record EventInference(SpanContext context, int epoch) {
  /// One way to follow a logged event on the kernel.
  @FunctionalInterface
  interface Move {
    /// Returns the continued run, or throws a [LogMismatch] if the move is impossible.
    CandidateRun apply(CandidateRun run);
  }

  /// Returns the alternative moves for a logged event.
  List<Move> moves(LoggedEvent logged) {
    var r = context.rank();
    var d = context.dir(logged.ino);
    var at = logged.at;
    var deliveries = new Deliveries(context, epoch);
    return switch (logged.kind) {
      case RECEIVE ->
          List.of(
              run -> deliveries.receive(run, logged, Form.PLAIN),
              run -> deliveries.receive(run, logged, Form.WITH_TRIM));
      case MAP ->
          List.of(
              run -> deliveries.handleMap(run, at, Form.PLAIN),
              run -> deliveries.handleMap(run, at, Form.WITH_TRIM));
      case HALT -> step(new Event.Halt(r), at);
      case START -> step(new Event.ExportDir(r, d, logged.attempts.getFirst().peer), at);
      case RETRY -> List.of(run -> retry(run, logged, d));
      case FROZEN ->
          continuation(it -> it instanceof Context.ExportFrozen x && x.dir().equals(d), at);
      case FLUSHED -> step(new Event.ExportSessionsFlushed(r, d), at);
      case SYNCED -> List.of(run -> sync(run, d, at));
      case EXPORT_LOGGED -> step(new Event.ExportLoggedFinish(r), at);
      case IMPORT_LOGGED -> step(new Event.ImportLoggedStart(r), at);
      case RESUME_DISCOVER -> continuation(Context.ResumeExportDiscover.class::isInstance, at);
      case RESUME_PREP -> continuation(Context.ResumeExportPrep.class::isInstance, at);
      case STALE -> List.of(run -> cancelStaleFreeze(run, d, at));
      case PIN -> step(new Event.PinSubtree(r, d), at);
      case UNPIN -> step(new Event.UnpinSubtree(r, d), at);
      case READ_ONLY -> step(new Event.ForceReadonly(r), at);
      case STOP -> step(new Event.ShutdownPass(r), at);
      case TRIM_INODE -> List.of(run -> trimInode(run, d, at));
      case TRIM_DIRFRAG -> List.of(run -> trimDirfrag(run, d, at));
      case FREEZE -> List.of(run -> releasePins(run, d, at));
      // Another step may have sent the message already.
      case SEND -> List.of(run -> run, run -> send(run, requireNonNull(logged.message)));
    };
  }

  /// Begins the span. Keeps the kernel from exporting the rest of a split directory, if an export
  /// pin forbids that in Ceph. The kernel's pins forbid exports only if they are part of the
  /// topology.
  CandidateRun beginSpan(CandidateRun start) {
    if (!context.allows(DepartureKind.CHANGED_PIN)) {
      return start;
    }
    var r = context.rank();
    var run = start;
    for (var refusal : context.span().pinned.entrySet()) {
      var at = refusal.getValue();
      var queue = withoutRest(run.mds(r).exportQueue(), context.dir(refusal.getKey()));
      run = run.edit(DepartureKind.CHANGED_PIN, at, r, m -> m.withExportQueue(queue));
    }
    return run;
  }

  private static ExportQueue withoutRest(ExportQueue q, Dir d) {
    // The rest of a split is not queued if the split belongs to an earlier generation of the queue.
    var splits =
        q.splits()
            .mapValues(it ->
                it.dir().equals(d)
                    ? new ExportBase(d, it.dest(), it.pending(), q.gen() - 1, /* restart= */ false)
                    : it);
    var entries = q.entries().reject(it -> it.dir().equals(d));
    return new ExportQueue(
        entries, q.gen(), q.locking(), q.exporting(), q.maxSize(), q.sizes(), q.parents(), splits);
  }

  /// Ends the span by running its last silent continuations, if Ceph's thread has run any.
  CandidateRun endSpan(CandidateRun run) {
    var span = context.span();
    // A rank that becomes active answers discovers at once, not from its queue.
    boolean answersDiscover =
        span.sends.stream().anyMatch(it -> it.isDiscoverReply() && it.summary.isPresent());
    return span.runsContexts || answersDiscover || run.mds(context.rank()).draining()
        ? silent().runContinuations(run)
        : run;
  }

  private SilentSteps silent() {
    return new SilentSteps(context);
  }

  private List<Move> step(Event event, LogEntry at) {
    return List.of(run -> takeShown(run, event, at));
  }

  private List<Move> continuation(Predicate<Context> wanted, LogEntry at) {
    return List.of(run -> runContinuation(run, wanted, at));
  }

  private CandidateRun takeShown(CandidateRun run, Event event, LogEntry at) {
    return silent().before(run, event).takeShown(event, at);
  }

  private CandidateRun takeImplied(CandidateRun run, Event event, LogEntry at) {
    return silent().before(run, event).takeImplied(event, at);
  }

  private CandidateRun runContinuation(CandidateRun start, Predicate<Context> wanted, LogEntry at) {
    var run = silent().runContinuationsUntil(start, wanted);
    var queue = run.mds(context.rank()).contexts();
    if (!queue.headOption().exists(wanted)) {
      throw new LogMismatch(
          at, "the kernel has not queued this work" + (queue.exists(wanted) ? " first" : ""));
    }
    return run.takeShown(Enabled.run(context.rank(), queue.head()), at);
  }

  /// Completes the sync of the journal for which the export of `d` waits.
  private CandidateRun sync(CandidateRun start, Dir d, LogEntry at) {
    var r = context.rank();
    var event = new Event.ExportGoSynced(r);
    var run = silent().before(start, event);
    var journal = run.mds(r).journal();
    int position = journal.indexWhere(it -> it instanceof Entry.ExportGo go && go.dir().equals(d));
    if (position > 0) {
      if (!context.allows(DepartureKind.JOURNAL_ORDER)) {
        throw new LogMismatch(
            at, "the kernel must first complete an earlier entry or sync of the journal");
      }
      var reordered = journal.removeAt(position).prepend(journal.get(position));
      run = run.edit(DepartureKind.JOURNAL_ORDER, at, r, m -> m.withJournal(reordered));
    }
    return run.takeShown(event, at);
  }

  private CandidateRun cancelStaleFreeze(CandidateRun start, Dir d, LogEntry at) {
    var run = start.takeIfEnabled(new Event.RemoteWaiter(context.rank(), d));
    return takeShown(run, new Event.FindStaleExportFreeze(context.rank(), d), at);
  }

  /// Takes the step of the environment that sends a discover or a dentry's link.
  private CandidateRun send(CandidateRun run, LoggedMessage message) {
    var r = context.rank();
    Event event =
        switch (message.summary.orElseThrow()) {
          case MessageSummary.DentryLink(var d) -> new Event.SendDentryLink(r, d, message.peer);
          case MessageSummary.Discover(var base, var want) ->
              want.equals(base) ? new Event.LookUpDirfrag(r, want) : new Event.LookUpInode(r, want);
          default -> throw new IllegalArgumentException(message.text);
        };
    return takeShown(run, event, message.at);
  }

  private CandidateRun trimInode(CandidateRun run, Dir d, LogEntry at) {
    var r = context.rank();
    Event trim = isStopping(run) ? new Event.ShutdownTrimInode(r, d) : new Event.TrimInode(r, d);
    return run.mds(r).inodes().containsKey(d) ? takeShown(run, trim, at) : run;
  }

  private CandidateRun trimDirfrag(CandidateRun run, Dir d, LogEntry at) {
    var r = context.rank();
    Event trim =
        isStopping(run) ? new Event.ShutdownTrimDirfrag(r, d) : new Event.TrimDirfrag(r, d);
    return run.mds(r).holds(d) ? takeShown(run, trim, at) : run;
  }

  private boolean isStopping(CandidateRun run) {
    return run.mds(context.rank()).state() == MdsMap.State.STOPPING;
  }

  /// Follows a later attempt of an export. In the kernel, its cause is a queued dispatch, or else a
  /// peer's answer about a scatter lock.
  private CandidateRun retry(CandidateRun run, LoggedEvent logged, Dir d) {
    var mds = run.mds(context.rank());
    Predicate<Context> isDispatch =
        it ->
            it instanceof Context.DispatchExportDir dispatch
                && dispatch.dir().equals(d)
                && !SilentSteps.isSilent(it, mds);
    var peers = mds.remoteRequests().unanswered(d);
    if (mds.contexts().exists(isDispatch) || peers.isEmpty()) {
      return runContinuation(run, isDispatch, logged.at);
    }
    return logged.attempts.getFirst().outcome == Outcome.AWAITS_LOCK
        ? run
        : takeImplied(run, new Event.ScatterAcked(context.rank(), d, peers.head()), logged.at);
  }

  /// Ends the requests that keep the subtree at `root` from freezing.
  private CandidateRun releasePins(CandidateRun start, Dir root, LogEntry at) {
    var mds = start.mds(context.rank());
    return mds.clientPins()
        .filter(d -> d.equals(root) || mds.dirfrag(d).freeze().equals(root))
        .foldLeft(start, (run, d) -> takeImplied(run, new Event.AuthUnpin(context.rank(), d), at));
  }
}
