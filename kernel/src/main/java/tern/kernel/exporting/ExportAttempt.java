package tern.kernel.exporting;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;

/// Checks whether a message or continuation belongs to the current attempt to export a subtree.
final class ExportAttempt {
  private ExportAttempt() {}

  /// Whether `tid` identifies the current export of `d`.
  static boolean isCurrent(Mds m, Dir d, int tid) {
    return m.exports().get(d).exists(e -> e.tid() == tid);
  }

  /// Whether `tid` identifies the current export of `d`, and `from` is its importer. TLA+:
  /// `Current`.
  static boolean isCurrent(Mds m, Dir d, Rank from, int tid) {
    return m.exports().get(d).exists(e -> e.tid() == tid && e.peer().equals(from));
  }
}
