package tern.lab.validate;

import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Enabled;

/// The steps of one rank that the kernel must take, but that leave no line in Ceph's log: some
/// continuations, and the completion of journal entries for which no handler waits.
record SilentSteps(SpanContext context) {
  /// Takes the silent steps that must precede an event.
  CandidateRun before(CandidateRun start, Event event) {
    var r = context.rank();
    var run = start.mds(r).draining() ? runContinuations(start) : start;
    if (event instanceof Event.Completes || event instanceof Event.ShutdownPass) {
      var journalSafe = new Event.JournalSafe(r);
      while (Enabled.completedBy(run.mds(r), event).isEmpty() && run.canTake(journalSafe)) {
        run = run.takeIfEnabled(journalSafe);
      }
    }
    return run;
  }

  /// Runs the silent continuations at the head of the rank's queue.
  CandidateRun runContinuations(CandidateRun start) {
    return runContinuationsUntil(start, _ -> false);
  }

  /// Runs the silent continuations at the head of the rank's queue, up to one that is `wanted`.
  CandidateRun runContinuationsUntil(CandidateRun start, Predicate<Context> wanted) {
    var r = context.rank();
    var run = start;
    while (run.cluster().isAlive() && !run.mds(r).contexts().isEmpty()) {
      var next = run.mds(r).contexts().head();
      if (wanted.test(next) || !isSilent(next, run.mds(r))) {
        break;
      }
      run = run.takeImplied(Enabled.run(r, next), context.span().at);
    }
    return run;
  }

  /// Whether a continuation has no logged event. The dispatch of an export that has ended has none.
  static boolean isSilent(Context continuation, Mds mds) {
    return switch (continuation) {
      case Context.EndLookUp _, Context.RetryDiscover _, Context.RetryDiscoverPath _ -> true;
      case Context.DispatchExportDir dispatch ->
          !mds.exports().get(dispatch.dir()).exists(export -> export.tid() == dispatch.tid());
      default -> false;
    };
  }
}
