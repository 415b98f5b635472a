package tern.kernel.journal;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;

/// An entry that a rank has submitted to its journal.
///
/// TLA+: a record of `journal`, whose `kind` is the name of the Java type. Ceph: `LogEvent`.
public sealed interface Entry {
  /// Returns the entries of a pending journal that may complete next: the oldest one and, if that
  /// is an [ExportGo], the oldest one that is not. TLA+: `Complete`. Ceph: `MDLog::wait_for_safe`.
  static Vector<Entry> due(Vector<Entry> journal) {
    return !journal.isEmpty() && journal.head() instanceof ExportGo
        ? journal.take(1).appendAll(journal.find(entry -> !(entry instanceof ExportGo)))
        : journal.take(1);
  }

  /// A flush of the journal before an exporter sends a subtree's data. It writes nothing itself,
  /// and later entries may complete before it. Ceph: `export_go`.
  record ExportGo(Dir dir, int tid) implements Entry {}

  /// The start of an import, which may still be reversed. The entry also opens the sessions of the
  /// subtree's clients. For each client, `sessions` holds the count of state changes (`stateSeq`)
  /// that its session must have when the entry becomes durable, or 0 if the session was already
  /// open. Ceph: `EImportStart`.
  record EImportStart(Dir dir, TreeSet<Dir> bounds, Rank from, TreeMap<Client, Integer> sessions)
      implements Entry {
    /// Creates the entry for a subtree without caps.
    public EImportStart(Dir dir, TreeSet<Dir> bounds, Rank from) {
      this(dir, bounds, from, TreeMap.empty());
    }
  }

  /// The commit of an export: the rank no longer owns the subtree. Ceph: `EExport`.
  record EExport(Dir dir, TreeSet<Dir> bounds) implements Entry {}

  /// The end of an import: the rank keeps the subtree if `success`, and otherwise the exporter
  /// does. Ceph: `EImportFinish`.
  record EImportFinish(Dir dir, TreeSet<Dir> bounds, boolean success) implements Entry {}

  /// The opening or the end of a client's session. Ceph: `ESession`.
  ///
  /// @param stateSeq the session's count of state changes; the entry takes effect only if the count
  ///   is unchanged when it becomes durable
  record ESession(Client client, boolean open, int stateSeq) implements Entry {}

  /// An entry that opens sessions for clients whose caps were handed over by the holder of a
  /// replica. It also holds the caps, which are issued once the entry is durable. Ceph:
  /// `ESessions`.
  ///
  /// @param from the holder of the replica
  /// @param sessions the count of state changes that each session must have when the entry becomes
  ///   durable, or 0 if it was already open
  record ESessions(
      Dir dir, Rank from, TreeMap<Client, Integer> sessions, TreeMap<Client, Cap.Exported> caps)
      implements Entry {}

  /// The opening of sessions for clients that have reconnected to this rank, or whose caps have
  /// arrived in rejoin messages. Ceph: `ESessions`.
  ///
  /// @param sessions the count of state changes that each session must have when the entry becomes
  ///   durable, or 0 if it was already open
  record ERejoinSessions(TreeMap<Client, Integer> sessions) implements Entry {}

  /// The first entry of a journal segment: the dirfrags that the rank owns, and the roots of its
  /// ambiguous imports. Ceph: `ESubtreeMap`.
  record ESubtreeMap(TreeMap<Dir, Standing> dirs, TreeSet<Dir> imports) implements Entry {}
}
