package tern.runtime;

import tern.kernel.Dir;
import tern.kernel.Event;
import tern.runtime.wire.Bytes;

/// An operation that a user or an administrator can request.
public sealed interface Operation {
  /// An operation on one directory, which only the authoritative rank can execute.
  sealed interface InDir extends Operation {
    /// Returns the directory that the operation applies to.
    Dir dir();
  }

  /// A write: an update for [Storage#apply]. It is acknowledged once it is durable.
  record Write(Dir dir, Bytes update) implements InDir {
    /// The answer to a write that [#isTooLong].
    public static final Answer TOO_LONG = new Answer.Refused("an update must not exceed 1 MiB");

    /// Whether the update exceeds the limit of 1 MiB.
    public boolean isTooLong() {
      return update.size() > 1 << 20;
    }
  }

  /// A read: a query for [Storage#read].
  record Read(Dir dir, Bytes query) implements InDir {}

  /// An administrator's request to trigger one event that the protocol does not start by itself,
  /// such as `ExportDir` at a rank or `PublishStopping` at the monitor. Success only means that
  /// this one step was taken. If the step starts a migration, the migration may still be running.
  record Wish(Event event) implements Operation {}

  /// A request to create, remove or rename a directory. Send it to the monitor, which holds a vote
  /// of all ranks.
  record Reshape(TreeChange change) implements Operation {}
}
