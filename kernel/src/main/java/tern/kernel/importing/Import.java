package tern.kernel.importing;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;

/// The state of one import at the importer. Each phase is a record with only the data of that
/// phase.
///
/// TLA+: `mds[r].imports[d]`, whose `state` is the name of the Java type in upper case. Ceph:
/// `Migrator::import_state_t`.
public sealed interface Import {
  /// Returns the exporter.
  Rank peer();

  /// Returns the id of the exporter's attempt.
  int tid();

  /// A phase from `PREPPING` on, in which the exporter has named the bounds (nested subtree roots)
  /// and the bystanders.
  sealed interface Named extends Import {
    /// Returns the bounds (nested subtree roots) of the subtree.
    TreeSet<Dir> bounds();

    /// Returns the other ranks that must learn of the outcome, since they hold replicas.
    TreeSet<Rank> bystanders();

    /// Returns a copy whose set of bystanders is `next`.
    Named withBystanders(TreeSet<Rank> next);
  }

  /// A phase in which the subtree's data and caps have arrived.
  sealed interface Taken extends Named {
    /// Returns the caps as the exporter sent them, by dirfrag and client.
    TreeMap<Dir, TreeMap<Client, Cap.Exported>> peerExports();
  }

  /// The importer is looking up the subtree's inode. Ceph: `IMPORT_DISCOVERING`.
  record Discovering(Rank peer, int tid) implements Import {}

  /// The importer has cached and pinned the inode, and waits for the prep message. Ceph:
  /// `IMPORT_DISCOVERED`.
  record Discovered(Rank peer, int tid) implements Import {}

  /// The importer is fetching replicas of the subtree's bounds (nested subtree roots). Ceph:
  /// `IMPORT_PREPPING`.
  record Prepping(Rank peer, int tid, TreeSet<Dir> bounds, @With TreeSet<Rank> bystanders)
      implements Named {}

  /// The importer has the bounds (nested subtree roots) and has frozen the subtree, and waits for
  /// its data. Ceph: `IMPORT_PREPPED`.
  record Prepped(Rank peer, int tid, TreeSet<Dir> bounds, @With TreeSet<Rank> bystanders)
      implements Named {}

  /// The subtree's data has arrived, and the importer is journalling it. Ceph:
  /// `IMPORT_LOGGINGSTART`.
  ///
  /// @param peerExports the caps as the exporter sent them
  record LoggingStart(
      Rank peer,
      int tid,
      TreeSet<Dir> bounds,
      @With TreeSet<Rank> bystanders,
      TreeMap<Dir, TreeMap<Client, Cap.Exported>> peerExports)
      implements Taken {
    /// Creates a `LOGGINGSTART` import of a subtree in which no client holds a cap.
    public LoggingStart(Rank peer, int tid, TreeSet<Dir> bounds, TreeSet<Rank> bystanders) {
      this(peer, tid, bounds, bystanders, TreeMap.empty());
    }
  }

  /// The importer has acknowledged the data, and waits for the exporter to commit. Ceph:
  /// `IMPORT_ACKING`.
  ///
  /// @param peerExports the caps as the exporter sent them
  /// @param sessions the clients whose sessions the import keeps from being closed, as listed in
  ///   its journal entry
  record Acking(
      Rank peer,
      int tid,
      TreeSet<Dir> bounds,
      @With TreeSet<Rank> bystanders,
      TreeMap<Dir, TreeMap<Client, Cap.Exported>> peerExports,
      TreeMap<Client, Integer> sessions)
      implements Taken {
    /// Creates an `ACKING` import of a subtree in which no client holds a cap.
    public Acking(Rank peer, int tid, TreeSet<Dir> bounds, TreeSet<Rank> bystanders) {
      this(peer, tid, bounds, bystanders, TreeMap.empty(), TreeMap.empty());
    }
  }

  /// The exporter has committed. The importer waits for the exporter to finish notifying the
  /// bystanders. Ceph: `IMPORT_FINISHING`.
  ///
  /// @param peerExports the dirfrags whose caps were imported; the inner maps are empty
  record Finishing(
      Rank peer,
      int tid,
      TreeSet<Dir> bounds,
      @With TreeSet<Rank> bystanders,
      TreeMap<Dir, TreeMap<Client, Cap.Exported>> peerExports)
      implements Taken {
    /// Creates a `FINISHING` import of a subtree in which no client holds a cap.
    public Finishing(Rank peer, int tid, TreeSet<Dir> bounds, TreeSet<Rank> bystanders) {
      this(peer, tid, bounds, bystanders, TreeMap.empty());
    }
  }

  /// The exporter has failed after it committed. The importer has notified the bystanders that it
  /// is the authority, and waits for their acknowledgements. Only the repair `AnnounceImport` has
  /// this phase.
  ///
  /// @param peerExports the dirfrags whose caps were imported; the inner maps are empty
  record Announcing(
      Rank peer,
      int tid,
      TreeSet<Dir> bounds,
      @With TreeSet<Rank> bystanders,
      TreeMap<Dir, TreeMap<Client, Cap.Exported>> peerExports)
      implements Taken {}

  /// The exporter has failed or stopped, and remains the subtree's authority. The importer has
  /// notified the bystanders of this, and waits for their acknowledgements. Ceph:
  /// `IMPORT_ABORTING`.
  record Aborting(Rank peer, int tid, TreeSet<Dir> bounds, @With TreeSet<Rank> bystanders)
      implements Named {}
}
