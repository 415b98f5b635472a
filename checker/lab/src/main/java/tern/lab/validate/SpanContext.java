package tern.lab.validate;

import java.util.Set;
import java.util.function.UnaryOperator;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.lab.log.LogEntry;

/// One span, with all that the search for its steps needs to know.
///
/// @param allowed the departures that the search may make
record SpanContext(DirectoryTree tree, Span span, Set<DepartureKind> allowed) {
  Rank rank() {
    return span.rank();
  }

  /// Returns the directory with an inode number, or [Dir#NONE] for a file or a system directory.
  Dir dir(String ino) {
    return tree.dir(ino);
  }

  boolean allows(DepartureKind kind) {
    return allowed.contains(kind);
  }

  /// Corrects the rank's replicas as a departure, or throws a [LogMismatch] if that is not allowed.
  ///
  /// @param difference a description of the difference between Ceph and the kernel
  CandidateRun correctReplicas(
      CandidateRun run, LogEntry at, String difference, UnaryOperator<Step> correction) {
    if (!allows(DepartureKind.REPLICA_STATE)) {
      throw new LogMismatch(at, difference);
    }
    return run.correct(DepartureKind.REPLICA_STATE, at, rank(), correction);
  }

  /// Acts as [#correctReplicas] for a difference that needs no correction.
  CandidateRun tolerateReplicas(CandidateRun run, LogEntry at, String difference) {
    return correctReplicas(run, at, difference, UnaryOperator.identity());
  }
}
