package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;
import tern.runtime.wire.Bytes;

/// What a [Journal] holds.
public sealed interface JournalRecord {
  /// All that the records before it come to.
  ///
  /// @param rank whose journal it is
  /// @param life how many processes have opened it
  /// @param incarnation the instance that has run last
  /// @param treeVersion how often the tree has changed
  /// @param parent the tree
  /// @param entries for `Mds.recovered`
  /// @param error the assertion that the replay of the trimmed entries reaches
  /// @param askedToStop whether the rank has asked to be let go
  /// @param maxSize its limit on the size of an export
  /// @param contents what the storage has packed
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
      TreeMap<Dir, Bytes> contents)
      implements JournalRecord {}

  /// An entry of the kernel. An `EImportStart` has the contents that came with its tree.
  record Logged(Entry entry, TreeMap<Dir, Bytes> contents) implements JournalRecord {}

  /// A user's write.
  record Update(Dir dir, Bytes update) implements JournalRecord {}
}
