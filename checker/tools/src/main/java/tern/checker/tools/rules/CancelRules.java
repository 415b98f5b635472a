package tern.checker.tools.rules;

import tern.kernel.Event.HandleExportDiscoverAck;
import tern.kernel.Event.HandleExportNotifyAck;
import tern.kernel.Event.HandleExportPrepAck;
import tern.kernel.Message;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.exporting.Export;
import tern.kernel.exporting.Export.Cancelling;
import tern.kernel.exporting.Export.Discovering;
import tern.kernel.exporting.Export.Exporting;
import tern.kernel.exporting.Export.Freezable;
import tern.kernel.exporting.Export.Freezing;
import tern.kernel.exporting.Export.Locking;
import tern.kernel.exporting.Export.LoggingFinish;
import tern.kernel.exporting.Export.Notifying;
import tern.kernel.exporting.Export.Prepping;
import tern.kernel.exporting.Export.Warning;

/// The protocol's rules for cancelling an export: the effect in each phase, and the cleanup
/// afterwards. Each rule is a [CoverageRule] that some model should exercise.
final class CancelRules extends RuleTable {
  CancelRules() {
    section(Section.CANCEL);
    phases();
    cleanup();
  }

  private void phases() {
    onAnyStep.exportRule(
        "cancel.locking",
        "A cancel in LOCKING releases the auth pin and ends the export.",
        Locking.class,
        e -> e.ends() && pinsAfter(e) < pinsBefore(e));
    onAnyStep.exportRule(
        "cancel.discovering.told",
        "A cancel in DISCOVERING unfreezes the subtree, releases the auth pin and notifies the"
            + " importer.",
        Discovering.class,
        e -> e.ends() && e.sendsCancel() && unfreezes(e) && pinsAfter(e) < pinsBefore(e));
    on(HandleExportDiscoverAck.class)
        .exportRule(
            "cancel.discovering.declined",
            "A cancel in DISCOVERING does not notify an importer that has declined.",
            Discovering.class,
            e -> e.ends() && !e.sendsCancel());
    onAnyStep.exportRule(
        "cancel.freezing.told",
        "A cancel in FREEZING unfreezes the subtree and notifies the importer.",
        Freezing.class,
        e -> e.ends() && e.sendsCancel() && unfreezes(e));
    onAnyStep.exportRule(
        "cancel.freezing.root",
        "A cancel in FREEZING merges a directory that has become a subtree root into the"
            + " enclosing subtree.",
        Freezing.class,
        e -> e.ends() && e.wasRoot() && !e.isRoot());
    onAnyStep.exportRule(
        "cancel.freezing.no-root",
        "A cancel in FREEZING merges nothing unless the directory is a subtree root.",
        Freezing.class,
        e -> e.ends() && !e.wasRoot());
    onAnyStep.exportRule(
        "cancel.prepping.told",
        "A cancel in PREPPING unfreezes the subtree, merges it into the enclosing subtree and"
            + " notifies the importer.",
        Prepping.class,
        e -> e.ends() && e.sendsCancel() && unfreezes(e) && !e.isRoot());
    on(HandleExportPrepAck.class)
        .exportRule(
            "cancel.prepping.declined",
            "A cancel in PREPPING does not notify an importer that has declined.",
            Prepping.class,
            e -> e.ends() && !e.sendsCancel());
    onAnyStep.exportRule(
        "cancel.prepping.bounds",
        "A cancel in PREPPING clears the EXPORTBOUND flag of the subtree's bounds.",
        Prepping.class,
        e -> e.ends() && unmarksBound(e));
    onAnyStep.exportRule(
        "cancel.warning.waits",
        "A cancel in WARNING enters CANCELLING, notifies the warned bystanders, and auth-pins"
            + " the subtree root until all have acked.",
        Warning.class,
        e ->
            e.endsUpIn(Cancelling.class)
                && e.abortRecipients().equals(e.notifyAcksBefore())
                && pinsAfter(e) > 0
                && unfreezes(e));
    onAnyStep.exportRule(
        "cancel.warning.nobody",
        "A cancel in WARNING ends the export immediately if no bystander was warned.",
        Warning.class,
        e -> e.ends() && e.notifyAcksBefore().isEmpty() && unfreezes(e));
    onAnyStep.exportRule(
        "cancel.warning.expires",
        "A cancel in WARNING processes the deferred cache expires.",
        Warning.class,
        e -> e.isCancelled() && e.releasesExpires());
    onAnyStep.exportRule(
        "cancel.warning.bounds",
        "A cancel in WARNING clears the EXPORTBOUND flag of the subtree's bounds.",
        Warning.class,
        e -> e.isCancelled() && unmarksBound(e));
    onAnyStep.exportRule(
        "cancel.exporting.waits",
        "A cancel in EXPORTING takes the subtree back, enters CANCELLING and notifies the"
            + " warned bystanders. It sends nothing to the importer.",
        Exporting.class,
        e ->
            e.endsUpIn(Cancelling.class)
                && e.abortRecipients().equals(e.notifyAcksBefore())
                && !e.sendsCancel()
                && pinsAfter(e) > 0
                && unfreezes(e));
    onAnyStep.exportRule(
        "cancel.exporting.nobody",
        "A cancel in EXPORTING ends the export immediately if no bystander was warned.",
        Exporting.class,
        e -> e.ends() && e.notifyAcksBefore().isEmpty() && !e.sendsCancel() && unfreezes(e));
    onAnyStep.exportRule(
        "cancel.exporting.expires",
        "A cancel in EXPORTING processes the deferred cache expires.",
        Exporting.class,
        e -> e.isCancelled() && e.releasesExpires());
    onAnyStep.exportRule(
        "cancel.exporting.bounds",
        "A cancel in EXPORTING clears the EXPORTBOUND flag of the subtree's bounds.",
        Exporting.class,
        e -> e.isCancelled() && unmarksBound(e));
    onNewMap.exportRule(
        "cancel.logging-finish",
        "An export in LOGGINGFINISH has already succeeded and cannot be cancelled.",
        LoggingFinish.class,
        e -> e.losesPeer() && e.isUnchanged());
    onNewMap.exportRule(
        "cancel.notifying",
        "An export in NOTIFYING has already succeeded and cannot be cancelled.",
        Notifying.class,
        e -> e.losesPeer() && e.isUnchanged());
    unexercisable(
        "cancel.cancelling", "Cancelling an export that is already in CANCELLING has no effect.");
    onNewMap.exportRule(
        "cancel.untold.failed",
        "While the cluster is degraded, the exporter sends no cancel to an importer that has"
            + " failed or is recovering.",
        Prepping.class,
        e -> e.losesPeer() && e.ends() && e.step().map().isDegraded() && !e.sendsCancel());
    onNewMap.exportRule(
        "cancel.untold.stopped",
        "The exporter drops its cancel message if the importer has stopped.",
        Prepping.class,
        e -> e.losesPeer() && e.ends() && !e.step().map().isDegraded() && !e.sendsCancel());
  }

  private void cleanup() {
    onAnyStep.exportRule(
        "cancelled.unmarked",
        "When a cancelled export ends, the subtree root loses its EXPORTING flag.",
        Locking.class,
        e ->
            e.ends()
                && Dirfrags.isMarked(e.step().before(), e.dir(), Flag.EXPORTING)
                && !Dirfrags.isMarked(e.step().after(), e.dir(), Flag.EXPORTING));
    on(HandleExportNotifyAck.class)
        .exportRule(
            "cancelled.unpinned",
            "When CANCELLING ends, the exporter releases its auth pin on the subtree root.",
            Cancelling.class,
            e -> e.ends() && pinsAfter(e) < pinsBefore(e));
    onAnyStep.exportRule(
        "cancelled.resolves",
        "When a cancelled export ends, the rank sends the resolve messages that waited for it.",
        Export.class,
        e ->
            !(e.before() instanceof Notifying)
                && !(e.before() instanceof LoggingFinish)
                && e.ends()
                && e.step().sends(Message.MMDSResolve.class));
    onAnyStep.exportRule(
        "cancelled.child",
        "A cancelled export that is part of a split is removed from the split's pending parts.",
        Freezable.class,
        e ->
            e.ends()
                && e.step().before().exportQueue().isPart(e.dir())
                && !e.step().after().exportQueue().isPart(e.dir()));
    onAnyStep.exportRule(
        "cancelled.locks",
        "A cancel releases the export's locks immediately, even if it must then wait for"
            + " bystanders.",
        Warning.class,
        e ->
            e.endsUpIn(Cancelling.class)
                && !e.before().pins().isEmpty()
                && !e.isUnchanged()
                && e.after() instanceof Cancelling c
                && c.pins().isEmpty());
    on(HandleExportNotifyAck.class)
        .exportRule(
            "cancelling.ack",
            "In CANCELLING, one bystander acks the abort, and the exporter keeps waiting for the"
                + " others.",
            Cancelling.class,
            e -> e.notifyAcksAfter().size() < e.notifyAcksBefore().size() && !e.ends())
        .exportRule(
            "cancelling.last-ack",
            "In CANCELLING, the last bystander's ack of the abort ends the export.",
            Cancelling.class,
            e -> e.ends())
        .exportRule(
            "cancelling.late-warning-ack",
            "In CANCELLING, a late ack of the warning is ignored.",
            Cancelling.class,
            e ->
                e.isUnchanged()
                    && e.step()
                        .receives(
                            Message.MExportDirNotifyAck.class,
                            m -> m.dir().equals(e.dir()) && m.newAuth().isAmbiguous()));
  }

  private static int pinsAfter(ExportStep e) {
    return Dirfrags.pins(e.step().after(), e.dir());
  }

  private static int pinsBefore(ExportStep e) {
    return Dirfrags.pins(e.step().before(), e.dir());
  }

  private static boolean unfreezes(ExportStep e) {
    return Dirfrags.freezes(e.step().before(), e.dir())
        && !Dirfrags.freezes(e.step().after(), e.dir());
  }

  private static boolean unmarksBound(ExportStep e) {
    var m = e.step().before();
    return m.cache()
        .keySet()
        .exists(b ->
            Dirfrags.isMarked(m, b, Flag.EXPORTBOUND)
                && !Dirfrags.isMarked(e.step().after(), b, Flag.EXPORTBOUND));
  }
}
