package tern.runtime.daemon;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.runtime.Operation;
import tern.runtime.wire.Wire;

/// A control command from `tern run` to a process. The process answers with its [ProcessStatus], or
/// refuses a command that it cannot execute yet.
public sealed interface ControlCommand {
  /// Encodes this command as an operation, so that it can be sent like a user's request. The
  /// operation is a read of the placeholder directory [Dir#NONE], with the command as its query.
  default Operation operation() {
    return new Operation.Read(Dir.NONE, Wire.write(ControlCommand.class, this));
  }

  /// Asks only for the process's [ProcessStatus]. For each directory in `dirs`, a rank also reports
  /// whether it would serve, delay or redirect a request.
  record Look(TreeSet<Dir> dirs) implements ControlCommand {}

  /// Asks a rank to log a digest of its state.
  record Audit() implements ControlCommand {}

  /// Asks a rank to write a batch of dirty files to the shared directory.
  record WriteBack() implements ControlCommand {}

  /// Asks the process to take the step for `event`. If the event processes an MDS map, the process
  /// uses the received map that has the given `epoch`.
  record Take(Event event, int epoch) implements ControlCommand {}

  /// Asks a rank to write the next `entries` journal entries to disk. When a trace is replayed, a
  /// rank holds back its entries until it receives this command.
  record Save(int entries) implements ControlCommand {}
}
