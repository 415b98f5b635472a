package tern.lab.validate;

import java.util.Set;
import java.util.TreeSet;
import tern.kernel.Rank;

/// A call of `dispatch_export_dir`, in which an export tries to take its locks. [ExportLines] fills
/// in the fields as it reads the call's lines.
final class ExportAttempt {
  /// The state in which the call leaves the export.
  enum Outcome {
    /// The monitor has yet to make the peer an export target.
    AWAITS_TARGET,

    AWAITS_LOCK,

    /// Another rank has yet to grant an auth pin.
    AWAITS_PIN,

    /// The export has all its locks, and contacts its peer.
    PROCEEDS,

    /// The export is cancelled or split.
    ENDS;

    boolean leavesLocking() {
      return this == PROCEEDS || this == ENDS;
    }
  }

  /// The inode number of the exported directory.
  final String ino;

  final Rank peer;
  Outcome outcome = Outcome.AWAITS_LOCK;

  /// Whether the call got as far as checking that the peer is an export target.
  boolean checksTarget = true;

  /// Whether something that the kernel lacks delays the freeze that the call begins.
  boolean freezesLate = true;

  /// A rank whose answer about a lock the call waits for.
  Rank lockPeer = Rank.NONE;

  /// The inodes that the call asks other ranks to pin.
  final Set<String> remotePins = new TreeSet<>();

  ExportAttempt(String ino, Rank peer) {
    this.ino = ino;
    this.peer = peer;
  }
}
