package tern.lab.log;

/// The latest period in which a rank has logged in detail without a break. Only in such a period
/// does the absence of a step show that a migration waits. Times are in microseconds.
final class DetailPeriod {
  /// The level at which a rank logs the steps of a migration, and a line every few seconds.
  static final int LEVEL = 7;

  /// The longest time without a detailed line that is no break.
  private static final long MAX_GAP = 60_000_000;

  // The first and the last time of the period, which is empty at first
  private long first = 0;
  private long last = -1;

  /// Notes a detailed line.
  void extendTo(long time) {
    if (time - last > MAX_GAP) {
      first = time;
    }
    last = Math.max(last, time);
  }

  /// Notes that lines are missing, so that the period excludes all lines so far.
  void interrupt() {
    first = last + 1;
  }

  /// Returns how long the period goes on after a time, or 0 if it does not contain that time.
  long lengthAfter(long time) {
    return time < first ? 0 : Math.max(0, last - time);
  }

  /// Whether the rank has logged in detail until shortly before a time.
  boolean reaches(long time) {
    return last >= 0 && time - last < MAX_GAP;
  }
}
