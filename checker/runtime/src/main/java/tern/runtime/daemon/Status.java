package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.runtime.Access;
import tern.runtime.Answer;
import tern.runtime.wire.Wire;

/// The status that a process reports to `tern run`. Some fields differ with manual stepping, in
/// which a process takes only the steps that it is ordered to take.
///
/// @param seen the number of the latest update from the monitor that the process has
/// @param states for the monitor, the state of every rank; for a rank, its own state once its
///   incarnation has started
/// @param access whether a rank serves, delays or redirects requests, for each directory that the
///   command asked about
/// @param idle whether the process has no work in progress; with manual stepping, whether it has no
///   journal write in progress
/// @param dirtyFiles the number of files that a rank has not written back
/// @param digest a checksum of the process's state; a rank computes it only with manual stepping
public record Status(
    int seen,
    TreeMap<Rank, State> states,
    TreeMap<Dir, Access> access,
    boolean idle,
    int dirtyFiles,
    int digest) {
  Answer answer() {
    return new Answer.Done(Wire.write(Status.class, this));
  }
}
