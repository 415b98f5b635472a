package tern.ceph.verify.killpoints;

import java.util.EnumSet;
import java.util.Set;

/// The expected owner of a subtree after its exporter or importer crashes, stated independently of
/// the kernel. Ownership changes when the exporter's EExport becomes durable. The subtree belongs
/// to the exporter before that and to the importer afterwards, whichever rank crashes or notices
/// the crash.
///
/// Kill points are numbered as in Ceph's options `mds_kill_export_at` and `mds_kill_import_at`.
///
/// A cell shows who owns the subtree once all ranks are active again and no message is in flight:
///
/// | cell | meaning |
/// |---|---|
/// | `A`, `B` | the exporter; the importer |
/// | `A/B` | either rank, depending on which journal entries became durable |
/// | `-` | No trace reaches both points. `spec/killpoints.json` records these pairs. |
/// | `!` | A property is violated, or the wrong rank owns the subtree. Under `seed`, these cells violate `SessionsAccountedInv`, as the finding `marked-sessions` does. |
final class OutcomeMatrix {
  /// The exporter's kill point just after it submits the journal entry EExport. After a crash here,
  /// the entry may or may not be durable.
  private static final int EXPORT_SUBMITTED = 10;

  /// The importer's kill point just after it sends its ack. After a crash here, the ack may or may
  /// not reach the exporter.
  private static final int ACK_SENT = 8;

  private OutcomeMatrix() {}

  /// Returns the ranks that may own the subtree after crashes at this pair of kill points.
  static Set<Owner> owners(KillPointPair pair) {
    return pair.exporter() > 0 ? exporterDies(pair.exporter()) : importerDies(pair.importer());
  }

  /// Returns the ranks that may own the subtree after the exporter crashes at kill point `point`.
  /// The result depends only on the exporter's journal.
  private static Set<Owner> exporterDies(int point) {
    return around(point, EXPORT_SUBMITTED);
  }

  /// Returns the ranks that may own the subtree after the importer alone crashes at kill point
  /// `point`. The exporter completes the export if it has received the importer's ack, and
  /// otherwise reverts the export.
  private static Set<Owner> importerDies(int point) {
    return around(point, ACK_SENT);
  }

  private static Set<Owner> around(int point, int undetermined) {
    if (point == undetermined) {
      return EnumSet.of(Owner.EXPORTER, Owner.IMPORTER);
    }
    return EnumSet.of(point < undetermined ? Owner.EXPORTER : Owner.IMPORTER);
  }
}
