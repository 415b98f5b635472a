package tern.checker.tools.rules;

import tern.kernel.exporting.Export;
import tern.kernel.exporting.Export.Cancelling;
import tern.kernel.exporting.Export.Discovering;
import tern.kernel.exporting.Export.Exporting;
import tern.kernel.exporting.Export.Freezing;
import tern.kernel.exporting.Export.Locking;
import tern.kernel.exporting.Export.LoggingFinish;
import tern.kernel.exporting.Export.Notifying;
import tern.kernel.exporting.Export.Warning;
import tern.kernel.journal.Entry;

/// The protocol's rules for what happens to a rank's exports when another rank fails or stops. Each
/// rule is a [CoverageRule] that some model should exercise.
final class ExportLossRules extends RuleTable {
  ExportLossRules() {
    section(Section.FAILURE);
    exports();
    bystanders();
  }

  private void exports() {
    exportEnds("locking", "LOCKING", Locking.class);
    exportEnds("discovering", "DISCOVERING", Discovering.class);
    exportEnds("freezing", "FREEZING", Freezing.class);
    exportEnds("prepping", "PREPPING", Export.Prepping.class);
    onNewMap.exportRule(
        "loss.export.peer.warning",
        "The importer fails or stops while the export is in WARNING: the export is cancelled.",
        Warning.class,
        e -> e.losesPeer() && e.isCancelled());
    onNewMap.exportRule(
        "loss.export.peer.exporting",
        "The importer fails or stops while the export is in EXPORTING: the export is"
            + " cancelled.",
        Exporting.class,
        e -> e.losesPeer() && e.isCancelled());
    onNewMap.exportRule(
        "loss.export.peer.logging-finish",
        "The importer fails or stops while the export is in LOGGINGFINISH: the export"
            + " continues.",
        LoggingFinish.class,
        e -> e.losesPeer() && e.isUnchanged());
    onNewMap.exportRule(
        "loss.export.peer.notifying",
        "The importer fails or stops while the export is in NOTIFYING: the export continues.",
        Notifying.class,
        e -> e.losesPeer() && e.isUnchanged());
    onNewMap.exportRule(
        "loss.export.peer.cancelling",
        "The importer is lost a second time while the export is in CANCELLING: the"
            + " cancellation continues.",
        Cancelling.class,
        e -> e.losesPeer() && e.isUnchanged());
  }

  private <E extends Export> void exportEnds(String id, String phase, Class<E> type) {
    onNewMap.exportRule(
        "loss.export.peer." + id,
        "The importer fails or stops while the export is in "
            + phase
            + ": the export is cancelled.",
        type,
        e -> e.losesPeer() && e.ends());
    onNewMap.exportRule(
        "loss.export.third." + id,
        "A third rank fails or stops while an export is in " + phase + ": the export is cancelled.",
        type,
        e -> e.losesAnother() && e.ends());
  }

  private void bystanders() {
    onNewMap.exportRule(
        "loss.bystander.warning.more",
        "In WARNING, a bystander fails or stops before it acks: the exporter waits only for"
            + " the others, and will not send it the outcome.",
        Warning.class,
        e -> e.losesAwaited() && losesBeforeWarningAck(e) && !e.warningAcksAfter().isEmpty());
    onNewMap.exportRule(
        "loss.bystander.warning.last",
        "In WARNING, the last bystander that has not acked fails or stops: the exporter goes"
            + " on to send the subtree.",
        Warning.class,
        e ->
            e.losesAwaited()
                && losesBeforeWarningAck(e)
                && e.warningAcksAfter().isEmpty()
                && e.step().submits(Entry.ExportGo.class::isInstance));
    onNewMap.exportRule(
        "loss.bystander.warning.heard",
        "In WARNING, a bystander fails or stops after it has acked: the exporter will not send"
            + " it the outcome.",
        Warning.class,
        e ->
            e.losesAwaited()
                && !losesBeforeWarningAck(e)
                && e.endsUpIn(Warning.class)
                && !e.notifyAcksAfter().contains(e.step().lost().head()));
    onNewMap.exportRule(
        "loss.bystander.exporting",
        "In EXPORTING, a bystander fails or stops: the exporter will not send it the outcome.",
        Exporting.class,
        e -> e.losesAwaited() && e.forgets(e.step().lost().head()));
    onNewMap.exportRule(
        "loss.bystander.logging-finish",
        "In LOGGINGFINISH, a bystander fails or stops: the exporter will not send it the"
            + " outcome.",
        LoggingFinish.class,
        e -> e.losesAwaited() && e.forgets(e.step().lost().head()));
    onNewMap.exportRule(
        "loss.bystander.notifying.more",
        "In NOTIFYING, a bystander fails or stops before it acks: the exporter waits only for"
            + " the others.",
        Notifying.class,
        e -> e.losesAwaited() && e.endsUpIn(Notifying.class));
    onNewMap.exportRule(
        "loss.bystander.notifying.last",
        "In NOTIFYING, the last bystander that has not acked fails or stops: the export ends.",
        Notifying.class,
        e -> e.losesAwaited() && e.ends());
    onNewMap.exportRule(
        "loss.bystander.cancelling.more",
        "In CANCELLING, a bystander fails or stops before it acks: the exporter waits only for"
            + " the others.",
        Cancelling.class,
        e -> e.losesAwaited() && e.endsUpIn(Cancelling.class));
    onNewMap.exportRule(
        "loss.bystander.cancelling.last",
        "In CANCELLING, the last bystander that has not acked fails or stops: the export ends.",
        Cancelling.class,
        e -> e.losesAwaited() && e.ends());
    onNewMap.exportRule(
        "loss.export.stranger",
        "A rank that is neither importer nor bystander fails or stops after PREPPING: the"
            + " export continues.",
        Export.Notified.class,
        e ->
            !(e.before() instanceof Export.Prepping)
                && e.losesAnother()
                && !e.notifyAcksBefore().contains(e.step().lost().head())
                && e.isUnchanged());
  }

  private static boolean losesBeforeWarningAck(ExportStep e) {
    return e.warningAcksBefore().contains(e.step().lost().head());
  }
}
