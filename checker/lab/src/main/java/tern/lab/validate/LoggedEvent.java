package tern.lab.validate;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.lab.log.LogEntry;
import tern.lab.log.LoggedDirfrag;

/// A line that stands for a step of the kernel.
final class LoggedEvent {
  /// The inode number of a line that names no directory.
  static final String NO_INO = "";

  /// The kinds of logged event. Ceph does the last four in the midst of other work, where the
  /// kernel takes steps of their own.
  enum Kind {
    RECEIVE,
    MAP,
    HALT,

    /// The first [ExportAttempt] of an export.
    START,

    /// A later [ExportAttempt].
    RETRY,

    FROZEN,
    FLUSHED,
    SYNCED,
    EXPORT_LOGGED,
    IMPORT_LOGGED,
    RESUME_DISCOVER,
    RESUME_PREP,

    /// The cancel of an export whose freeze is stale.
    STALE,

    PIN,
    UNPIN,
    READ_ONLY,
    STOP,
    TRIM_INODE,
    TRIM_DIRFRAG,
    FREEZE,

    /// The sending of a discover, or of a dentry's link.
    SEND;

    Sequence sequence() {
      return switch (this) {
        case TRIM_INODE, TRIM_DIRFRAG -> Sequence.TRIMS;
        case FREEZE -> Sequence.FREEZES;
        case SEND -> Sequence.LOOK_UPS;
        default -> Sequence.STEPS;
      };
    }
  }

  /// A group of events that keep their logged order. The kernel may interleave the sequences.
  enum Sequence {
    STEPS,
    TRIMS,
    FREEZES,
    LOOK_UPS
  }

  final Kind kind;
  final LogEntry at;

  /// The inode number of the line's directory, or [#NO_INO].
  final String ino;

  /// The dirfrags that Ceph printed as they were before the step.
  final List<LoggedDirfrag> before = new ArrayList<>();

  final List<ExportAttempt> attempts = new ArrayList<>();

  /// The message of a [Kind#RECEIVE] or a [Kind#SEND].
  @Nullable LoggedMessage message;

  /// The directory whose export or import the step gave up for a busy lock, or [#NO_INO].
  String refusedIno = NO_INO;

  LoggedEvent(Kind kind, LogEntry at, String ino) {
    this.kind = kind;
    this.at = at;
    this.ino = ino;
  }

  boolean refusesMigration() {
    return !refusedIno.equals(NO_INO);
  }
}
