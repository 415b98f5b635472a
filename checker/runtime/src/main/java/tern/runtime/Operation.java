package tern.runtime;

import tern.kernel.Dir;
import tern.kernel.Event;
import tern.runtime.wire.Bytes;

/// What a user or an administrator can ask for.
public sealed interface Operation {
  /// What only the owner of a directory can do.
  sealed interface InDir extends Operation {
    /// Where.
    Dir dir();
  }

  /// An update for [Storage#apply], acknowledged when it is durable.
  record Write(Dir dir, Bytes update) implements InDir {}

  /// A query for [Storage#read].
  record Read(Dir dir, Bytes query) implements InDir {}

  /// An event of the environment, such as `ExportDir` at a rank or `PublishStopping` at the
  /// monitor. It is done when that one step is taken.
  record Wish(Event event) implements Operation {}

  /// A change of the tree, which the monitor decides.
  record Reshape(TreeChange change) implements Operation {}
}
