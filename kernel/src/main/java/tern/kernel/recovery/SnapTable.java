package tern.kernel.recovery;

import lombok.With;

/// A rank's wait for the snapshot table, which rank 0 serves. The model keeps no content for the
/// table.
///
/// TLA+: `mds[r].recovery.snapTable`. Ceph: `SnapClient`.
///
/// @param awaited whether the rank waits for the table
/// @param queries the number of its unanswered queries to the current incarnation of rank 0
/// @param resolves whether its resolve messages wait for the table
@With
public record SnapTable(boolean awaited, int queries, boolean resolves) {
  /// The state of a rank that does not wait for the table. TLA+: `Synced`.
  public static final SnapTable SYNCED =
      new SnapTable(/* awaited= */ false, /* queries= */ 0, /* resolves= */ false);
}
