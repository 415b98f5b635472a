package tern.lab.log;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The cause of a migration's wait, as a line has named it.
sealed interface Obstacle {
  /// A write of the rank's journal.
  record Journal() implements Obstacle {}

  /// A lock of an inode or a dentry.
  ///
  /// @param type the lock's name, such as `idft`
  /// @param object the start of Ceph's print of the locked object, such as `[inode 0x1 `
  /// @param lastLine the last line that shows the lock's state
  record Lock(String type, String object, LogEntry lastLine) implements Obstacle {
    private static final Pattern WAITING =
        Pattern.compile("start waiting on \\((?<type>\\w+) .*?(?<object>\\[\\w+ \\S+ )");
  }

  /// An auth pin on the exported directory's path, which another rank must grant.
  record RemotePin(int rank) implements Obstacle {}

  /// Any other cause.
  ///
  /// @param description the words that follow "waits for"
  record Other(String description) implements Obstacle {
    /// The phrases with which an export begins to wait in LOCKING, each with the description.
    private static final Map<String, String> PHRASES =
        Map.of(
            "not yet an export target", "the monitor, to make the importer an export target",
            "to become stable", "the directory's creation to be journaled",
            "ambiguous auth, waiting", "the end of another migration on its path",
            "waiting for cluster recovered", "the recovery of a rank",
            "rdlock_try_set failed", "the lock idft of a nested subtree's root",
            "try_rdlock_snap_layout failed",
                "the lock isnap or ipolicy of a directory on its path");
  }

  /// Returns the obstacle that a line names while an export takes its locks.
  ///
  /// @param message the line's text without its first word
  static Optional<Obstacle> in(LogEntry entry, String message) {
    var lock = Lock.WAITING.matcher(message);
    if (lock.find()) {
      return Optional.of(new Lock(lock.group("type"), lock.group("object"), entry));
    } else if (message.contains("requesting remote auth_pins")) {
      return Optional.of(new RemotePin(LogText.rankAfter(entry.text(), "from mds.")));
    }
    return LogText.meaning(Other.PHRASES, message).map(Other::new);
  }
}
