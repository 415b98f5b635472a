package tern.runtime;

import io.vavr.collection.Vector;

/// The write-ahead log of one rank.
///
/// Contract: records become durable in order and atomically. [#saved] must not count a record
/// before it would survive a power loss. Only one process may have the journal open at a time. The
/// runtime relies on this for fencing: once a process has opened the journal, the previous process
/// must be unable to write to the journal or to the [Storage].
public interface Journal {
  /// Returns the records that were durable when the journal was opened, starting at the last
  /// checkpoint. Empty for a new rank.
  Vector<JournalRecord> read();

  /// Appends a record without blocking. Once a checkpoint is durable, all earlier records may be
  /// deleted.
  void append(JournalRecord record);

  /// Returns the number of records that have become durable since the previous call.
  ///
  /// @throws StopException if a record could not be written; a failed sync must not be retried
  int saved();
}
