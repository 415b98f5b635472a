package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.runtime.Access;
import tern.runtime.Answer;
import tern.runtime.wire.Wire;

/// How a process stands.
///
/// @param seen the number of its last bulletin
/// @param states the monitor's map, or a rank's own state if its instance has begun
/// @param access what a rank does in the directories that were asked for
/// @param idle whether it has nothing in progress; if it is led, no write
/// @param dirtyFiles how many files a rank has not written back
/// @param digest of its value, if it is led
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
