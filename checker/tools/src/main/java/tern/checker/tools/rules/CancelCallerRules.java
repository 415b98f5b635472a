package tern.checker.tools.rules;

import java.util.List;
import tern.kernel.Context;
import tern.kernel.Event.AtRank;
import tern.kernel.Event.DispatchExportDir;
import tern.kernel.Event.ExportFrozen;
import tern.kernel.Event.FindStaleExportFreeze;
import tern.kernel.Event.HandleMdsMap;
import tern.kernel.exporting.Export;
import tern.kernel.exporting.Export.Discovering;
import tern.kernel.exporting.Export.Exporting;
import tern.kernel.exporting.Export.Freezing;
import tern.kernel.exporting.Export.Locking;
import tern.kernel.exporting.Export.Prepping;
import tern.kernel.exporting.Export.Warning;

/// The protocol's rules for when an export is cancelled, and whether the importer is then notified.
/// Each rule is a [CoverageRule] that some model should exercise.
final class CancelCallerRules {
  private CancelCallerRules() {}

  static List<CoverageRule> rows() {
    return callers(new RuleListBuilder().section("1.8")).rows();
  }

  private static RuleListBuilder callers(RuleListBuilder table) {
    return table
        .export(
            "cancel.by.dispatch",
            "dispatch_export_dir cancels an export in LOCKING while the importer is still up.",
            Locking.class,
            DispatchExportDir.class,
            ExportStep::ends)
        .export(
            "cancel.by.any-loss.locking",
            "The failure or stop of a third rank cancels an export in LOCKING.",
            Locking.class,
            HandleMdsMap.class,
            e -> e.losesAnother() && e.ends())
        .export(
            "cancel.by.stale-freeze.discovering",
            "A freeze that makes no progress cancels an export in DISCOVERING.",
            Discovering.class,
            FindStaleExportFreeze.class,
            ExportStep::ends)
        .export(
            "cancel.by.any-failure.discovering",
            "The failure of a third rank cancels an export in DISCOVERING.",
            Discovering.class,
            HandleMdsMap.class,
            e -> fails(e) && e.ends())
        .export(
            "cancel.by.any-stop.discovering",
            "The stop of a third rank cancels an export in DISCOVERING.",
            Discovering.class,
            HandleMdsMap.class,
            e -> stops(e) && e.ends())
        .export(
            "cancel.by.stale-freeze.freezing",
            "A freeze that makes no progress cancels an export in FREEZING.",
            Freezing.class,
            FindStaleExportFreeze.class,
            ExportStep::ends)
        .export(
            "cancel.by.locks.freezing",
            "An export in FREEZING is cancelled if a lock is unavailable once the subtree is"
                + " frozen.",
            Freezing.class,
            ExportFrozen.class,
            ExportStep::ends)
        .export(
            "cancel.by.any-failure.freezing",
            "The failure of a third rank cancels an export in FREEZING.",
            Freezing.class,
            HandleMdsMap.class,
            e -> fails(e) && e.ends())
        .export(
            "cancel.by.any-stop.freezing",
            "The stop of a third rank cancels an export in FREEZING.",
            Freezing.class,
            HandleMdsMap.class,
            e -> stops(e) && e.ends())
        .export(
            "cancel.by.any-failure.prepping",
            "The failure of a third rank cancels an export in PREPPING.",
            Prepping.class,
            HandleMdsMap.class,
            e -> fails(e) && e.ends())
        .export(
            "cancel.by.any-stop.prepping",
            "The stop of a third rank cancels an export in PREPPING.",
            Prepping.class,
            HandleMdsMap.class,
            e -> stops(e) && e.ends())
        .export(
            "cancel.by.peer-failure.warning",
            "The failure of the importer cancels an export in WARNING.",
            Warning.class,
            HandleMdsMap.class,
            e -> e.losesPeer() && !e.step().failures().isEmpty() && CancelRules.cancels(e))
        .export(
            "cancel.by.peer-failure.exporting",
            "The failure of the importer cancels an export in EXPORTING.",
            Exporting.class,
            HandleMdsMap.class,
            e -> e.losesPeer() && !e.step().failures().isEmpty() && CancelRules.cancels(e))
        .section("3.7")
        .export(
            "cancel.by.peer-stop.warning",
            "The stop of the importer cancels an export in WARNING.",
            Warning.class,
            HandleMdsMap.class,
            e -> e.losesPeer() && !e.step().stopped().isEmpty() && CancelRules.cancels(e))
        .export(
            "cancel.by.peer-stop.exporting",
            "The stop of the importer cancels an export in EXPORTING.",
            Exporting.class,
            HandleMdsMap.class,
            e -> e.losesPeer() && !e.step().stopped().isEmpty() && CancelRules.cancels(e))
        .step(
            "cancel.killed-request",
            "A queued dispatch_export_dir that runs after the export was cancelled finds no"
                + " export.",
            DispatchExportDir.class,
            CancelCallerRules::findsNoEntry)
        .export(
            "cancel.told.restarted.discovering",
            "If the importer has stopped and restarted, an exporter in DISCOVERING sends the"
                + " cancel to the new incarnation.",
            Discovering.class,
            HandleMdsMap.class,
            CancelCallerRules::sendsCancelToRestarted)
        .export(
            "cancel.told.restarted.freezing",
            "If the importer has stopped and restarted, an exporter in FREEZING sends the cancel"
                + " to the new incarnation.",
            Freezing.class,
            HandleMdsMap.class,
            CancelCallerRules::sendsCancelToRestarted)
        .export(
            "cancel.told.restarted.prepping",
            "If the importer has stopped and restarted, an exporter in PREPPING sends the cancel"
                + " to the new incarnation.",
            Prepping.class,
            HandleMdsMap.class,
            CancelCallerRules::sendsCancelToRestarted)
        .export(
            "cancel.told.restarted.warning",
            "If the importer has stopped and restarted, an exporter in WARNING sends the cancel to"
                + " the new incarnation.",
            Warning.class,
            HandleMdsMap.class,
            CancelCallerRules::sendsCancelToRestarted)
        .step(
            "cancel.aborted-request",
            "If a cancelled export's request waits for a remote auth pin, the request is marked as"
                + " aborted and keeps its pins until the reply arrives.",
            AtRank.class,
            s ->
                !s.before()
                    .remoteRequests()
                    .aborted()
                    .keySet()
                    .containsAll(s.after().remoteRequests().aborted().keySet()))
        .step(
            "cancel.kick",
            "Cancelling an export starts the next export in the queue.",
            AtRank.class,
            s ->
                s.exports().exists(e -> e.ends() && e.before() instanceof Export.Freezable)
                    && !QueueRules.begun(s).isEmpty());
  }

  private static boolean fails(ExportStep e) {
    return e.losesAnother() && !e.step().failures().isEmpty();
  }

  private static boolean stops(ExportStep e) {
    return e.losesAnother() && !e.step().stopped().isEmpty();
  }

  private static boolean sendsCancelToRestarted(ExportStep e) {
    return e.step().restarted().contains(e.peer()) && CancelRules.cancels(e) && e.sendsCancel();
  }

  private static boolean findsNoEntry(RankStep step) {
    return step.before().contexts().head() instanceof Context.DispatchExportDir c
        && !step.before().exports().get(c.dir()).exists(e -> e.tid() == c.tid());
  }
}
