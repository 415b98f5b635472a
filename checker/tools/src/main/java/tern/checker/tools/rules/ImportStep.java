package tern.checker.tools.rules;

import io.vavr.collection.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

/// The effect of one step on one import.
///
/// @param after the import after the step, or null if it has ended
record ImportStep(RankStep step, Dir dir, Import before, @Nullable Import after)
    implements MigrationStep<Import> {
  @Override
  public Rank peer() {
    return before.peer();
  }

  /// Returns the import's bystanders before the step.
  TreeSet<Rank> bystanders() {
    return before instanceof Import.Named e ? e.bystanders() : TreeSet.empty();
  }

  /// Returns the import's bystanders after the step.
  TreeSet<Rank> bystandersAfter() {
    return after instanceof Import.Named e ? e.bystanders() : TreeSet.empty();
  }

  boolean losesBystander() {
    return step.losesOneOtherThan(peer()) && bystanders().contains(step.lost().head());
  }

  /// Returns the bystanders that are told in this step that the import has been aborted. After an
  /// abort, the exporter is the subtree's sole authority.
  TreeSet<Rank> abortRecipients() {
    return notified(/* wantsAck= */ true);
  }

  /// Returns the bystanders that are told in this step that the import has succeeded. The importer
  /// is then the subtree's sole authority.
  TreeSet<Rank> finishRecipients() {
    return notified(/* wantsAck= */ false);
  }

  private TreeSet<Rank> notified(boolean wantsAck) {
    return step.recipients(
        Message.MExportDirNotify.class, m -> m.dir().equals(dir) && m.wantsAck() == wantsAck);
  }

  /// Whether the step journals an `EImportFinish` that says that the import has succeeded.
  boolean journalsSuccess() {
    return journalsFinish(/* success= */ true);
  }

  /// Whether the step journals an `EImportFinish` that says that the import has failed.
  boolean journalsFailure() {
    return journalsFinish(/* success= */ false);
  }

  private boolean journalsFinish(boolean success) {
    return step.submitted()
        .exists(e ->
            e instanceof Entry.EImportFinish f && f.dir().equals(dir) && f.success() == success);
  }
}
