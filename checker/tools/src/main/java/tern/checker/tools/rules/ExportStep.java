package tern.checker.tools.rules;

import io.vavr.collection.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;

/// The effect of one step on one export.
///
/// @param after the export after the step, or null if it has ended
record ExportStep(RankStep step, Dir dir, Export before, @Nullable Export after)
    implements MigrationStep<Export> {
  @Override
  public Rank peer() {
    return before.peer();
  }

  boolean losesAnother() {
    return step.losesOneOtherThan(peer());
  }

  /// Whether the exporter, in this step, sends the importer an `MExportDirCancel` message for this
  /// export.
  boolean sendsCancel() {
    return step.recipients(Message.MExportDirCancel.class, m -> m.dir().equals(dir))
        .contains(peer());
  }

  /// Returns the bystanders to which this step sends a notification that the export has been
  /// aborted. A bystander is a rank that replicates the subtree but is neither its exporter nor its
  /// importer.
  TreeSet<Rank> abortRecipients() {
    return step.recipients(
        Message.MExportDirNotify.class,
        m -> m.dir().equals(dir) && m.wantsAck() && !m.newAuth().isAmbiguous());
  }

  /// Returns the bystanders that, before the step, have yet to acknowledge the notification of the
  /// export's outcome.
  TreeSet<Rank> notifyAcksBefore() {
    return before instanceof Export.Notified e ? e.notifyAckWaiting() : TreeSet.empty();
  }

  /// Returns the bystanders that, after the step, have yet to acknowledge the notification of the
  /// export's outcome.
  TreeSet<Rank> notifyAcksAfter() {
    return after instanceof Export.Notified e ? e.notifyAckWaiting() : TreeSet.empty();
  }

  /// Returns the bystanders that, before the step, have yet to acknowledge the warning that the
  /// subtree is about to move.
  TreeSet<Rank> warningAcksBefore() {
    return before instanceof Export.Warned e ? e.warningAckWaiting() : TreeSet.empty();
  }

  /// Returns the bystanders that, after the step, have yet to acknowledge the warning that the
  /// subtree is about to move.
  TreeSet<Rank> warningAcksAfter() {
    return after instanceof Export.Warned e ? e.warningAckWaiting() : TreeSet.empty();
  }

  /// Whether the exporter, in this step, stops waiting for the bystander `who` to acknowledge the
  /// export's outcome.
  boolean forgets(Rank who) {
    return notifyAcksBefore().contains(who) && !notifyAcksAfter().contains(who);
  }

  /// Whether, in this step, the exporter learns that a bystander has failed or stopped before
  /// acknowledging the export's outcome. That bystander must be the only rank lost in the step.
  boolean losesAwaited() {
    return losesAnother() && notifyAcksBefore().contains(step.lost().head());
  }

  /// Whether the step ends the export, or leaves it in CANCELLING.
  boolean isCancelled() {
    return ends() || endsUpIn(Export.Cancelling.class);
  }
}
