package tern.checker.tools.rules;

import tern.kernel.Context;
import tern.kernel.Event.DispatchExportDir;
import tern.kernel.Event.ExportFrozen;
import tern.kernel.Event.FindStaleExportFreeze;
import tern.kernel.exporting.Export;
import tern.kernel.exporting.Export.Discovering;
import tern.kernel.exporting.Export.Exporting;
import tern.kernel.exporting.Export.Freezing;
import tern.kernel.exporting.Export.Locking;
import tern.kernel.exporting.Export.Prepping;
import tern.kernel.exporting.Export.Warning;

/// The protocol's rules for when an export is cancelled, and whether the importer is then notified.
/// Each rule is a [CoverageRule] that some model should exercise.
final class CancelCallerRules extends RuleTable {
  CancelCallerRules() {
    section(Section.CANCEL);
    on(DispatchExportDir.class)
        .exportRule(
            "cancel.by.dispatch",
            "dispatch_export_dir cancels an export in LOCKING while the importer is still up.",
            Locking.class,
            ExportStep::ends);
    onNewMap.exportRule(
        "cancel.by.any-loss.locking",
        "The failure or stop of a third rank cancels an export in LOCKING.",
        Locking.class,
        e -> e.losesAnother() && e.ends());
    on(FindStaleExportFreeze.class)
        .exportRule(
            "cancel.by.stale-freeze.discovering",
            "A freeze that makes no progress cancels an export in DISCOVERING.",
            Discovering.class,
            ExportStep::ends);
    thirdRankCancels("discovering", "DISCOVERING", Discovering.class);
    on(FindStaleExportFreeze.class)
        .exportRule(
            "cancel.by.stale-freeze.freezing",
            "A freeze that makes no progress cancels an export in FREEZING.",
            Freezing.class,
            ExportStep::ends);
    on(ExportFrozen.class)
        .exportRule(
            "cancel.by.locks.freezing",
            "An export in FREEZING is cancelled if a lock is unavailable once the subtree is"
                + " frozen.",
            Freezing.class,
            ExportStep::ends);
    thirdRankCancels("freezing", "FREEZING", Freezing.class);
    thirdRankCancels("prepping", "PREPPING", Prepping.class);
    onNewMap.exportRule(
        "cancel.by.peer-failure.warning",
        "The failure of the importer cancels an export in WARNING.",
        Warning.class,
        e -> e.losesPeer() && !e.step().failures().isEmpty() && e.isCancelled());
    onNewMap.exportRule(
        "cancel.by.peer-failure.exporting",
        "The failure of the importer cancels an export in EXPORTING.",
        Exporting.class,
        e -> e.losesPeer() && !e.step().failures().isEmpty() && e.isCancelled());
    section(Section.CANCEL_DETAILS);
    onNewMap.exportRule(
        "cancel.by.peer-stop.warning",
        "The stop of the importer cancels an export in WARNING.",
        Warning.class,
        e -> e.losesPeer() && !e.step().stopped().isEmpty() && e.isCancelled());
    onNewMap.exportRule(
        "cancel.by.peer-stop.exporting",
        "The stop of the importer cancels an export in EXPORTING.",
        Exporting.class,
        e -> e.losesPeer() && !e.step().stopped().isEmpty() && e.isCancelled());
    on(DispatchExportDir.class)
        .rule(
            "cancel.killed-request",
            "A queued dispatch_export_dir that runs after the export was cancelled finds no"
                + " export.",
            CancelCallerRules::findsNoEntry);
    tellsRestarted("discovering", "DISCOVERING", Discovering.class);
    tellsRestarted("freezing", "FREEZING", Freezing.class);
    tellsRestarted("prepping", "PREPPING", Prepping.class);
    tellsRestarted("warning", "WARNING", Warning.class);
    onAnyStep.rule(
        "cancel.aborted-request",
        "If a cancelled export's request waits for a remote auth pin, the request is marked as"
            + " aborted and keeps its pins until the reply arrives.",
        s ->
            !s.before()
                .remoteRequests()
                .aborted()
                .keySet()
                .containsAll(s.after().remoteRequests().aborted().keySet()));
    onAnyStep.rule(
        "cancel.kick",
        "Cancelling an export starts the next export in the queue.",
        s ->
            s.exports().exists(e -> e.ends() && e.before() instanceof Export.Freezable)
                && !QueueRules.begun(s).isEmpty());
  }

  private void thirdRankCancels(String id, String phase, Class<? extends Export> type) {
    onNewMap.exportRule(
        "cancel.by.any-failure." + id,
        "The failure of a third rank cancels an export in " + phase + ".",
        type,
        e -> e.losesAnother() && !e.step().failures().isEmpty() && e.ends());
    onNewMap.exportRule(
        "cancel.by.any-stop." + id,
        "The stop of a third rank cancels an export in " + phase + ".",
        type,
        e -> e.losesAnother() && !e.step().stopped().isEmpty() && e.ends());
  }

  private void tellsRestarted(String id, String phase, Class<? extends Export> type) {
    onNewMap.exportRule(
        "cancel.told.restarted." + id,
        "If the importer has stopped and restarted, an exporter in "
            + phase
            + " sends the cancel to the new incarnation.",
        type,
        e -> e.step().restarted().contains(e.peer()) && e.isCancelled() && e.sendsCancel());
  }

  private static boolean findsNoEntry(RankStep step) {
    return step.before().contexts().head() instanceof Context.DispatchExportDir c
        && !step.before().exports().get(c.dir()).exists(e -> e.tid() == c.tid());
  }
}
