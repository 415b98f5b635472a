package tern.lab.validate;

import io.vavr.collection.Vector;
import java.util.List;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;
import tern.lab.log.LogEntry;
import tern.lab.validate.ExportAttempt.Outcome;

/// The kernel's anonymous requests at one rank, which stand for all that delays or refuses a
/// migration in Ceph.
record InferredRequests(SpanContext context) {
  /// Starts the requests that will delay the exports of a later logged event, as far as they can
  /// start yet.
  CandidateRun startDelays(CandidateRun start, LoggedEvent event) {
    var run = start;
    for (var attempt : event.attempts) {
      var d = context.dir(attempt.ino);
      if (attempt.outcome == Outcome.PROCEEDS && attempt.freezesLate) {
        run = run.takeIfEnabled(new Event.AuthPin(context.rank(), d));
      } else if (attempt.outcome == Outcome.AWAITS_PIN) {
        for (var ino : attempt.remotePins) {
          run = lockReplica(run, context.dir(ino), event.at);
        }
      } else if (attempt.outcome == Outcome.AWAITS_LOCK) {
        // The rank itself stands in if the log names no peer that the kernel can wait for.
        run = awaitScatterLock(run, d, attempt.lockPeer);
        run = awaitScatterLock(run, d, context.rank());
      }
    }
    return run;
  }

  /// Starts a request that holds a lock for which a later logged event gives up its migration.
  CandidateRun startRefusal(CandidateRun run, LoggedEvent event) {
    var refused = context.dir(event.refusedIno);
    return refused.equals(Dir.NONE)
        ? run
        : lockOneOf(run, run.model().rules().tree().path(refused).reverse());
  }

  /// Has a scatter lock wait for a peer's answer, unless it already waits for one.
  private CandidateRun awaitScatterLock(CandidateRun run, Dir d, Rank peer) {
    var r = context.rank();
    return run.mds(r).remoteRequests().unanswered(d).isEmpty()
        ? run.takeIfEnabled(new Event.ScatterLock(r, d, peer))
        : run;
  }

  /// Has a request hold the lock of a replica, which makes an export ask for a remote auth pin. As
  /// a departure, the request may share the lock with a migration.
  private CandidateRun lockReplica(CandidateRun start, Dir d, LogEntry at) {
    var r = context.rank();
    var run = lockOneOf(start, Vector.of(d));
    boolean isRefused = run.mds(r).inodes().containsKey(d) && !run.mds(r).locked().containsKey(d);
    return isRefused && context.allows(DepartureKind.SHARED_LOCK)
        ? run.edit(DepartureKind.SHARED_LOCK, at, r, m -> m.withLocked(m.locked().put(d, false)))
        : run;
  }

  /// Has a request take the first of some locks that it can, unless one of them is held.
  private CandidateRun lockOneOf(CandidateRun start, Vector<Dir> dirs) {
    var r = context.rank();
    var run = start;
    for (var d : dirs) {
      if (!dirs.exists(run.mds(r).locked()::containsKey)) {
        run = run.takeIfEnabled(new Event.TakeLock(r, d));
      }
    }
    return run;
  }

  /// Checks that each export of a logged event is still in LOCKING exactly if Ceph's is.
  void requireSameDelays(CandidateRun run, LoggedEvent event) {
    var exports = run.mds(context.rank()).exports();
    var lastAttempts = Vector.ofAll(event.attempts).reverse().distinctBy(it -> it.ino);
    for (var attempt : lastAttempts) {
      var d = context.dir(attempt.ino);
      boolean kernelWaits = exports.get(d).exists(Export.Locking.class::isInstance);
      boolean cephWaits = !attempt.outcome.leavesLocking();
      if (kernelWaits != cephWaits) {
        throw new LogMismatch(
            event.at,
            "the export of %s stays in LOCKING only in %s"
                .formatted(d, kernelWaits ? "the kernel" : "Ceph"));
      }
    }
  }

  /// Ends the requests that have served their purpose.
  ///
  /// @param flushing the directories for which Ceph waits for a flush of sessions
  CandidateRun release(CandidateRun run, List<Dir> flushing) {
    var r = context.rank();
    var mds = run.mds(r);
    var exported = mds.exports().keySet();
    var locks = mds.locked().keySet().toVector();
    var pins = mds.clientPins().removeAll(exported).toVector();
    var scatters = mds.remoteRequests().scatters().removeAll(exported);
    var flushes = mds.flushes().toVector().map(it -> it.dir()).removeAll(flushing);
    return Vector.<Event>empty()
        .appendAll(locks.map(d -> new Event.ReleaseLock(r, d)))
        .appendAll(pins.map(d -> new Event.AuthUnpin(r, d)))
        .appendAll(scatters.map(it -> new Event.ScatterAcked(r, it._1, it._2.head())))
        .appendAll(flushes.map(d -> new Event.ExportSessionsFlushed(r, d)))
        .foldLeft(run, CandidateRun::takeIfEnabled);
  }
}
