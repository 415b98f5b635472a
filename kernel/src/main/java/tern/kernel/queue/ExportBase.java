package tern.kernel.queue;

import tern.kernel.Dir;
import tern.kernel.Rank;

/// A subtree that is being exported in parts.
///
/// TLA+: a value of `exportQueue.splits`. Ceph: `Migrator::export_base_t`.
///
/// @param dir the root of the subtree
/// @param dest the importer
/// @param pending the number of parts whose export has not ended
/// @param gen the export queue's `gen` at the time of the split
/// @param restart whether to export the rest of the subtree when all parts have ended
public record ExportBase(Dir dir, Rank dest, int pending, int gen, boolean restart) {
  /// Returns a copy with `n` more parts to export. If `n` is 0, the rest of the subtree is blocked
  /// by exports in progress, so it must be tried again later. TLA+: `more` of `CountParts`.
  ExportBase plus(int n) {
    return new ExportBase(dir, dest, pending + n, gen, restart || n == 0);
  }

  /// Returns a copy in which the export of one part has ended. TLA+: `ChildExportFinish`.
  ExportBase ended(boolean success) {
    return new ExportBase(dir, dest, pending - 1, gen, restart || success);
  }
}
