package tern.lab.log;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import tern.support.UserError;

/// Checks that only one daemon at a time holds each rank. A log does not name its file system, so
/// two holders are the only sign that the logs are from several.
final class RankHolders {
  /// The last line of one daemon for a rank, and the line with which another took the rank.
  private record Takeover(LogEntry before, LogEntry after) {
    /// Whether the earlier daemon goes on logging as the rank long after the takeover.
    boolean isOutlasted() {
      long end = before.micros() + before.log().detailAfter(before);
      return end > after.micros() + LoggedMigration.STUCK_MICROS;
    }
  }

  private final Map<Integer, LogEntry> last = new HashMap<>();
  private final Map<DaemonLog, Takeover> replaced = new LinkedHashMap<>();

  /// Records a line that only the holder of its rank can write.
  void add(LogEntry entry) {
    var before = last.put(entry.rank(), entry);
    if (before != null && !before.log().equals(entry.log())) {
      replaced.putIfAbsent(before.log(), new Takeover(before, entry));
    }
  }

  /// Throws a [UserError] if a daemon, which has now ended, has outlasted its replacement.
  void end(DaemonLog log) {
    var takeover = replaced.remove(log);
    last.values().removeIf(entry -> entry.log().equals(log));
    if (takeover != null && takeover.isOutlasted()) {
      throw new UserError(
          ("%s goes on as rank %s after another daemon has that rank at %s, so the logs seem to be"
                  + " from two file systems; name the logs of one, or each log by itself")
              .formatted(log.name(), takeover.before.rank(), takeover.after.place()));
    }
  }
}
