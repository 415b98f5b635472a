package tern.runtime.daemon;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.runtime.Operation;
import tern.runtime.wire.Wire;

/// What `tern run` tells a process. It answers with its [Status], or refuses what it cannot do yet.
public sealed interface Order {
  /// As a request: a read in no directory.
  default Operation operation() {
    return new Operation.Read(Dir.NONE, Wire.write(Order.class, this));
  }

  /// Only the status, with the access to these directories.
  record Look(TreeSet<Dir> dirs) implements Order {}

  /// Note a digest of the rank's value.
  record Audit() implements Order {}

  /// Write some files back.
  record WriteBack() implements Order {}

  /// Take a step; one that sees a map sees that of this epoch.
  record Take(Event event, int epoch) implements Order {}

  /// Let so many of the journal entries that are held back become durable.
  record Save(int entries) implements Order {}
}
