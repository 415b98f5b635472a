package tern.lab.log;

/// A line of a log. A line without Ceph's header, such as a frame of a stack, has the time and the
/// thread of the line before it.
///
/// @param micros the time in microseconds since 1970; [#NO_TIME] if no line so far has had one
/// @param rank the rank that this line names, or else the last one that its log named, or else
///   [#NO_RANK]
/// @param text the line without prefix and header, such as `mds.0.cache show_subtrees`
public record LogEntry(
    DaemonLog log, String file, long line, long micros, String thread, int rank, String text) {
  public static final int NO_RANK = -1;
  public static final long NO_TIME = 0;

  boolean hasTime() {
    return micros != NO_TIME;
  }

  /// Returns the file and the line, as `FILE:LINE`.
  public String place() {
    return file + ":" + line;
  }
}
