package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.runtime.Access;
import tern.runtime.Answer;
import tern.runtime.wire.Wire;

/// The status that a process reports to `tern run`.
///
/// @param seen the number of the latest bulletin that the process has
/// @param states for the monitor, the state of every rank; for a rank, its own state once its
///   incarnation has started
/// @param access a rank's access to each directory that the command asked about
/// @param idle whether the process has no work in progress; with manual stepping, no journal write
///   in progress
/// @param dirtyFiles the number of files that a rank has not written back
/// @param digest the digest of the process's state; a rank computes it only with manual stepping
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
