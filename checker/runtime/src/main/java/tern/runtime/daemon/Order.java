package tern.runtime.daemon;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.runtime.Operation;
import tern.runtime.wire.Wire;

/// A control command from `tern run` to a process. The process answers with its [Status], or
/// refuses a command that it cannot execute yet.
public sealed interface Order {
  /// Encodes this command so that it can be sent like a user's request. It is sent as a read of the
  /// placeholder directory [Dir#NONE].
  default Operation operation() {
    return new Operation.Read(Dir.NONE, Wire.write(Order.class, this));
  }

  /// Asks only for the process's [Status]. For each directory in `dirs`, a rank also reports
  /// whether it would serve, delay or redirect a request.
  record Look(TreeSet<Dir> dirs) implements Order {}

  /// Asks a rank to log a digest of its state.
  record Audit() implements Order {}

  /// Asks a rank to write a batch of dirty files to the shared directory.
  record WriteBack() implements Order {}

  /// Asks the process to take a step. If the event processes an MDS map, `epoch` selects the map.
  record Take(Event event, int epoch) implements Order {}

  /// Asks a rank to let the next `entries` delayed journal entries become durable.
  record Save(int entries) implements Order {}
}
