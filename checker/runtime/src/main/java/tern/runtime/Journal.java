package tern.runtime;

import io.vavr.collection.Vector;

/// The durable records of one rank.
///
/// Contract: records become durable in order, each whole or not at all, and none is reported before
/// it would survive a loss of power. Only one process has the journal at a time: that a process
/// could open it is the proof that its predecessor writes no more, here or to the [Storage].
public interface Journal {
  /// What was there when it was opened, from the last checkpoint on; nothing for a new rank.
  Vector<JournalRecord> read();

  /// Appends without waiting. Once a checkpoint is durable, all before it may go.
  void append(JournalRecord record);

  /// How many records have become durable since the last call.
  ///
  /// @throws StopException if one could not be written; a failed sync must not be tried again
  int saved();
}
