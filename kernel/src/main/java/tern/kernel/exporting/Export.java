package tern.kernel.exporting;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.pinning.Remote;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;

/// The state of one export at the exporter. Each phase is a record with only the data of that
/// phase.
///
/// TLA+: `mds[r].exports[d]`, whose `state` is the name of the Java type in upper case. Ceph:
/// `Migrator::export_state_t`.
public sealed interface Export {
  /// Returns the importer.
  Rank peer();

  /// Returns the id of this export attempt.
  int tid();

  /// Returns the dirfrags on which the export holds an auth pin, for its locks or for the internal
  /// request that acquires them.
  TreeSet<Dir> pins();

  /// A phase in which the subtree is freezing, and so can block other ranks' requests.
  sealed interface Freezable extends Export {
    /// Whether the freeze blocks a request from another rank.
    boolean remoteWaiters();

    /// Returns a copy with another value of [#remoteWaiters].
    Freezable withRemoteWaiters(boolean next);
  }

  /// A phase from `PREPPING` on, which tracks the acknowledgements of bystanders.
  sealed interface Notified extends Export {
    /// Returns the bystanders that have yet to acknowledge the outcome of the export.
    TreeSet<Rank> notifyAckWaiting();

    /// Returns a copy with another value of [#notifyAckWaiting].
    Notified withNotifyAckWaiting(TreeSet<Rank> next);
  }

  /// A phase that tracks which bystanders have acknowledged the warning that the subtree is about
  /// to migrate.
  sealed interface Warned extends Notified {
    /// Returns the bystanders that have yet to acknowledge the warning, plus [Rank#NONE] while the
    /// flush of client sessions is pending.
    TreeSet<Rank> warningAckWaiting();

    /// Returns a copy with another value of [#warningAckWaiting].
    Warned withWarningAckWaiting(TreeSet<Rank> next);
  }

  /// A phase after the importer has acknowledged the subtree's data.
  sealed interface Acked extends Notified {
    /// Returns the caps that the importer has created, by dirfrag and client.
    TreeMap<Dir, TreeMap<Client, Cap.Imported>> peerImported();
  }

  /// A phase in which the export can hold auth pins at other ranks, through the internal request
  /// that acquires its locks.
  sealed interface Requested extends Export {
    /// Returns the auth pins that the export holds or has requested at other ranks.
    Remote remote();

    /// Returns a copy with another value of [#remote].
    Requested withRemote(Remote next);
  }

  /// The exporter is acquiring its locks. Ceph: `EXPORT_LOCKING`.
  record Locking(Rank peer, int tid, @With TreeSet<Dir> pins, @With Remote remote)
      implements Requested {
    /// Creates a `LOCKING` export that has asked no other rank for auth pins.
    public Locking(Rank peer, int tid, TreeSet<Dir> pins) {
      this(peer, tid, pins, Remote.NONE);
    }
  }

  /// The importer is looking up the inode, and the subtree has begun to freeze. Ceph:
  /// `EXPORT_DISCOVERING`.
  record Discovering(
      Rank peer, int tid, TreeSet<Dir> pins, @With Remote remote, @With boolean remoteWaiters)
      implements Freezable, Requested {
    /// Creates a `DISCOVERING` export that has asked no other rank for auth pins.
    public Discovering(Rank peer, int tid, TreeSet<Dir> pins, boolean remoteWaiters) {
      this(peer, tid, pins, Remote.NONE, remoteWaiters);
    }
  }

  /// The exporter waits for the subtree's last auth pins to be dropped. Ceph: `EXPORT_FREEZING`.
  record Freezing(Rank peer, int tid, TreeSet<Dir> pins, @With boolean remoteWaiters)
      implements Freezable {}

  /// The exporter waits for the importer to cache the subtree's bounds (nested subtree roots).
  /// Ceph: `EXPORT_PREPPING`.
  record Prepping(
      Rank peer,
      int tid,
      TreeSet<Dir> pins,
      @With TreeSet<Rank> warningAckWaiting,
      @With TreeSet<Rank> notifyAckWaiting)
      implements Warned {}

  /// The exporter waits for bystanders to acknowledge its warning, and for its client sessions and
  /// journal to be flushed. Ceph: `EXPORT_WARNING`.
  record Warning(
      Rank peer,
      int tid,
      TreeSet<Dir> pins,
      @With TreeSet<Rank> warningAckWaiting,
      @With TreeSet<Rank> notifyAckWaiting)
      implements Warned {}

  /// The exporter has sent the subtree's data, and waits for the acknowledgement. Ceph:
  /// `EXPORT_EXPORTING`.
  record Exporting(Rank peer, int tid, TreeSet<Dir> pins, @With TreeSet<Rank> notifyAckWaiting)
      implements Notified {}

  /// The importer has the subtree, and the exporter is journalling the export. Ceph:
  /// `EXPORT_LOGGINGFINISH`.
  ///
  /// @param peerImported the caps that the importer has created
  record LoggingFinish(
      Rank peer,
      int tid,
      TreeSet<Dir> pins,
      @With TreeSet<Rank> notifyAckWaiting,
      TreeMap<Dir, TreeMap<Client, Cap.Imported>> peerImported)
      implements Acked {
    /// Creates a `LOGGINGFINISH` export of a subtree in which no client holds a cap.
    public LoggingFinish(Rank peer, int tid, TreeSet<Dir> pins, TreeSet<Rank> notifyAckWaiting) {
      this(peer, tid, pins, notifyAckWaiting, TreeMap.empty());
    }
  }

  /// The importer is gone and the export has been reversed. The exporter waits for bystanders to
  /// acknowledge that. Ceph: `EXPORT_CANCELLING`.
  record Cancelling(
      Rank peer,
      int tid,
      TreeSet<Dir> pins,
      @With TreeSet<Rank> warningAckWaiting,
      @With TreeSet<Rank> notifyAckWaiting)
      implements Warned {}

  /// The export is committed, and the exporter waits for bystanders to acknowledge the new
  /// authority. Ceph: `EXPORT_NOTIFYING`.
  ///
  /// @param peerImported the caps that the importer has created
  record Notifying(
      Rank peer,
      int tid,
      TreeSet<Dir> pins,
      @With TreeSet<Rank> notifyAckWaiting,
      TreeMap<Dir, TreeMap<Client, Cap.Imported>> peerImported)
      implements Acked {
    /// Creates a `NOTIFYING` export of a subtree in which no client holds a cap.
    public Notifying(Rank peer, int tid, TreeSet<Dir> pins, TreeSet<Rank> notifyAckWaiting) {
      this(peer, tid, pins, notifyAckWaiting, TreeMap.empty());
    }
  }
}
