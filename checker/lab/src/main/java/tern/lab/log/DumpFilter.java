package tern.lab.log;

import java.util.HashMap;
import java.util.Map;

/// Recognises the lines in a dump of recent events that the log has already had. Ceph writes such a
/// dump when it crashes, and it may also contain lines above the log's level.
final class DumpFilter {
  /// The number of lines to remember. A dump has 10,000 lines by default.
  private static final int MEMORY = 1 << 14;

  /// A ring of the latest lines' fingerprints. It is allocated for the first line, because a
  /// directory may have thousands of small files.
  private long[] recent = {};

  /// For each fingerprint, the number of earlier lines that the current dump may still repeat.
  private final Map<Long, Integer> repeatable = new HashMap<>();

  private long admitted;

  /// Returns whether a line is new, and remembers it if so. Must see every line, in order.
  boolean admit(LogLine line) {
    if (recent.length == 0) {
      recent = new long[MEMORY];
    }
    long fingerprint = line.fingerprint();
    if (line.isDumped() && repeatable.getOrDefault(fingerprint, 0) > 0) {
      repeatable.merge(fingerprint, -1, Integer::sum);
      return false;
    }
    if (line.startsWith("--- begin dump")) {
      repeatable.clear();
      for (long earlier : recent) {
        repeatable.merge(earlier, 1, Integer::sum);
      }
    }
    recent[(int) (admitted++ % MEMORY)] = fingerprint;
    return true;
  }

  /// Returns the number of new lines so far.
  long admitted() {
    return admitted;
  }
}
