package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;
import tern.runtime.wire.Bytes;

/// A record in a rank's [Journal].
public sealed interface JournalRecord {
  /// A snapshot of the rank's durable state, which replaces all earlier records.
  ///
  /// @param rank the rank that owns the journal
  /// @param life the number of processes that have opened the journal
  /// @param incarnation the rank's latest incarnation
  /// @param treeVersion the number of changes to the directory tree so far
  /// @param parent the directory tree, as a map from each directory to its parent
  /// @param entries the kernel's journal entries, for `Mds.recovered`
  /// @param error the assertion that would fail when the trimmed entries are replayed, if any
  /// @param askedToStop whether the rank has asked the monitor to mark it stopped
  /// @param maxSize the rank's limit on the size of an export
  /// @param contents the result of [Storage#pack] for all directories
  /// @param lineage the journal's identity and progress
  record Checkpoint(
      Rank rank,
      int life,
      int incarnation,
      int treeVersion,
      TreeMap<Dir, Dir> parent,
      Vector<Entry> entries,
      Option<Assertion> error,
      boolean askedToStop,
      int maxSize,
      TreeMap<Dir, Bytes> contents,
      Lineage lineage)
      implements JournalRecord {}

  /// A record that holds one of the kernel's journal entries. If the entry is an `EImportStart`,
  /// `contents` holds the data of the imported directories.
  record Logged(Entry entry, TreeMap<Dir, Bytes> contents) implements JournalRecord {}

  /// A user's write to a directory, for [Storage#apply].
  record Update(Dir dir, Bytes update) implements JournalRecord {}
}
