package tern.checker.lab.validate;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.validate.Span.LoggedEvent;
import tern.checker.lab.validate.Span.Outcome;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;

/// The kernel's anonymous requests at one rank, which stand for all that delays or refuses a
/// migration in Ceph.
///
/// @param shares whether a request may share a lock with a migration, as a departure
record InferredRequests(Recording recording, Rank r, boolean shares) {
  /// Starts the requests that will delay the exports of a later logged event, as far as they can
  /// start yet.
  CandidateRun prepare(CandidateRun start, LoggedEvent event) {
    var c = start;
    for (var attempt : event.attempts) {
      var d = recording.dir(attempt.ino);
      if (attempt.outcome == Outcome.GOES && attempt.freezesLate) {
        c = c.infer(new Event.AuthPin(r, d));
      } else if (attempt.outcome == Outcome.AWAITS_PIN) {
        for (var ino : attempt.remotePins) {
          c = lockReplica(c, recording.dir(ino), event.at);
        }
      }
      for (var peer : List.of(attempt.lockPeer, r)) {
        if (attempt.outcome == Outcome.AWAITS_LOCK
            && c.mds(r).remoteRequests().unanswered(d).isEmpty()) {
          c = c.infer(new Event.ScatterLock(r, d, peer));
        }
      }
    }
    return c;
  }

  /// Starts a request that holds a lock for which a later logged event gives up its migration.
  CandidateRun refuse(CandidateRun c, LoggedEvent event) {
    var busy = recording.dir(event.busy);
    return busy.equals(Dir.NONE) ? c : lock(c, c.model().rules().tree().path(busy).reverse());
  }

  /// Has a request hold the lock of a replica, which makes an export ask for a remote auth pin.
  private CandidateRun lockReplica(CandidateRun start, Dir d, LogEntry at) {
    var c = lock(start, Vector.of(d));
    return shares && c.mds(r).inodes().containsKey(d) && !c.mds(r).locked().containsKey(d)
        ? c.edit(AllowedDeviation.SHARED_LOCK, at, r, m -> m.withLocked(m.locked().put(d, false)))
        : c;
  }

  /// Has a request hold the first of some locks that it can take.
  private CandidateRun lock(CandidateRun start, Vector<Dir> dirs) {
    Predicate<CandidateRun> holds = c -> dirs.exists(c.mds(r).locked()::containsKey);
    return dirs.foldLeft(start, (x, d) -> holds.test(x) ? x : x.infer(new Event.TakeLock(r, d)));
  }

  /// Checks that each export of a logged event is still in LOCKING exactly if Ceph's is.
  CandidateRun confirm(CandidateRun c, LoggedEvent event) {
    for (var attempt : Vector.ofAll(event.attempts).reverse().distinctBy(it -> it.ino)) {
      var d = recording.dir(attempt.ino);
      boolean waits = c.mds(r).exports().get(d).exists(Export.Locking.class::isInstance);
      if (waits == (attempt.outcome == Outcome.GOES || attempt.outcome == Outcome.ENDS)) {
        throw new LogMismatch(
            event.at,
            "the export of %s stays in LOCKING only in %s"
                .formatted(d, waits ? "the kernel" : "Ceph"));
      }
    }
    return c;
  }

  /// Ends the requests that have served their purpose.
  ///
  /// @param flushing the directories for which Ceph waits for a flush of sessions
  CandidateRun release(CandidateRun c, List<Dir> flushing) {
    var m = c.mds(r);
    return Vector.<Event>empty()
        .appendAll(m.locked().keySet().toVector().map(d -> new Event.ReleaseLock(r, d)))
        .appendAll(
            m.clientPins()
                .removeAll(m.exports().keySet())
                .toVector()
                .map(d -> new Event.AuthUnpin(r, d)))
        .appendAll(
            m.remoteRequests()
                .scatters()
                .removeAll(m.exports().keySet())
                .map(it -> new Event.ScatterAcked(r, it._1, it._2.head())))
        .appendAll(
            m.flushes()
                .toVector()
                .map(it -> it.dir())
                .removeAll(flushing)
                .map(d -> new Event.ExportSessionsFlushed(r, d)))
        .foldLeft(c, CandidateRun::infer);
  }
}
