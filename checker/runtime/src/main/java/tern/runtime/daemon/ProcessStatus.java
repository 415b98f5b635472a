package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.runtime.Access;
import tern.runtime.Answer;
import tern.runtime.wire.Wire;

/// The status that a process reports to `tern run`. Some fields depend on whether the process is
/// stepped manually, which means that it takes only the steps that it is ordered to take.
///
/// @param seen the number of the latest bulletin from the monitor that the process knows of
/// @param states the MDS state of each rank. The monitor reports all ranks. A rank reports only
///   itself, and only once its incarnation has started.
/// @param access whether a rank serves, delays or redirects requests, for each directory named in a
///   [ControlCommand.Look] command
/// @param idle whether the process has no work in progress; with manual stepping, whether it has no
///   journal write in progress
/// @param dirtyFiles the number of files that a rank has not yet written to the shared directory
/// @param digest a checksum of the process's state; a rank computes it only with manual stepping
public record ProcessStatus(
    int seen,
    TreeMap<Rank, State> states,
    TreeMap<Dir, Access> access,
    boolean idle,
    int dirtyFiles,
    int digest) {
  Answer answer() {
    return new Answer.Done(Wire.write(ProcessStatus.class, this));
  }
}
