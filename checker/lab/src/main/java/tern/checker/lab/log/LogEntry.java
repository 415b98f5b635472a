package tern.checker.lab.log;

/// A line of a log. A line without Ceph's header, such as a frame of a stack, has the time and the
/// thread of the line before it.
///
/// @param micros the time in microseconds since 1970; 0 if no line so far has had a time
/// @param rank the rank that this line names, or else the last one that its log named; -1 if none
/// @param text the line without prefix and header, such as `mds.0.cache show_subtrees`
public record LogEntry(
    DaemonLog log, String file, long line, long micros, String thread, int rank, String text) {
  /// Returns the file and the line, as `FILE:LINE`.
  public String place() {
    return file + ":" + line;
  }
}
