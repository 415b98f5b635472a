package tern.kernel.importing;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;

/// Checks whether a message or continuation belongs to the current import of a subtree.
final class ImportAttempt {
  private ImportAttempt() {}

  /// Whether the import of `d` is attempt `tid` of the exporter `from`. TLA+: `Current`.
  static boolean isCurrent(Mds m, Dir d, Rank from, int tid) {
    return m.imports().get(d).exists(e -> e.peer().equals(from) && e.tid() == tid);
  }
}
