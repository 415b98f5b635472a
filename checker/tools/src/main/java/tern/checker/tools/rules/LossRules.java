package tern.checker.tools.rules;

import java.util.List;
import tern.kernel.Event.HandleExportCancel;
import tern.kernel.Event.HandleMdsMap;
import tern.kernel.Event.HandleMdsMapAndTrim;
import tern.kernel.exporting.Export.Discovering;
import tern.kernel.exporting.Export.Freezing;
import tern.kernel.exporting.Export.Locking;
import tern.kernel.importing.Import.Aborting;
import tern.kernel.importing.Import.Acking;
import tern.kernel.importing.Import.LoggingStart;
import tern.kernel.importing.Import.Prepped;

/// The rules for the details of handling a rank's failure or stop: how often it is handled, in
/// which order, and which subtrees are pinned meanwhile. Each [CoverageRule] is one rule that the
/// models should exercise.
final class LossRules {
  private LossRules() {}

  static List<CoverageRule> rows() {
    return corrections(new RuleListBuilder().section("3.8")).rows();
  }

  private static RuleListBuilder corrections(RuleListBuilder table) {
    return table
        .step(
            "loss.pins.freezing",
            "handle_mds_failure_or_stop auth-pins each export in FREEZING while it loops over the"
                + " exports, even if the subtree is already frozen.",
            HandleMdsMap.class,
            step ->
                step.lost().size() == 1
                    && step.anExport(
                        Freezing.class, e -> e.ends() && !Dirfrags.inFreeze(step.after(), e.dir())))
        .step(
            "loss.pins.nested",
            "Cancelling an export inside a freezing subtree may release the last auth pin there."
                + " The failure handler's own pin keeps the freeze from completing.",
            HandleMdsMap.class,
            LossRules::unpinsOuter)
        .step(
            "loss.once",
            "A rank's failure and its replacement arrive in one MDS map: the migrator handles the"
                + " failure once.",
            HandleMdsMap.class,
            step -> step.replaced().exists(q -> step.before().map().isUp(q)))
        .step(
            "loss.twice",
            "A rank's failure and its replacement arrive in two MDS maps: the migrator handles the"
                + " failure twice, and the rank again waits for a resolve.",
            HandleMdsMap.class,
            step ->
                step.replaced()
                    .exists(q ->
                        !step.before().map().isUp(q)
                            && step.recoveryAfter().resolveGather().contains(q)))
        .imported(
            "loss.twice.acking",
            "When the exporter's failure is handled a second time, an import in ACKING is again"
                + " recorded as ambiguous, and is otherwise unchanged.",
            Acking.class,
            HandleMdsMap.class,
            i ->
                i.losesPeer()
                    && i.step().before().ambiguousImports().containsKey(i.dir())
                    && i.isUnchanged()
                    && ImportLossRules.isAmbiguous(i))
        .step(
            "loss.kick",
            "While it handles a rank's stop, the migrator checks the export queue, which can start"
                + " a new export.",
            HandleMdsMap.class,
            s -> !s.stopped().isEmpty() && !QueueRules.begun(s).isEmpty())
        .imported(
            "reverse.order",
            "To revert an import in LOGGINGSTART, the importer journals the failure, then notifies"
                + " the bystanders, and stays in ABORTING until they ack.",
            LoggingStart.class,
            HandleMdsMap.class,
            i -> i.losesPeer() && i.endsUpIn(Aborting.class) && i.logsEnd(false))
        .imported(
            "reverse.trim",
            "A subtree whose import is reverted in LOGGINGSTART may be trimmed from the cache"
                + " immediately.",
            LoggingStart.class,
            HandleMdsMapAndTrim.class,
            i ->
                i.losesPeer() && i.step().after().cache().size() < i.step().before().cache().size())
        .imported(
            "cancelled.prepped",
            "An importer in PREPPED that gets a cancel unpins, restores the exporter's authority"
                + " and unfreezes the subtree. It notifies no rank.",
            Prepped.class,
            HandleExportCancel.class,
            i -> i.ends() && ImportLossRules.unfreezes(i) && i.step().effects().isEmpty())
        .imported(
            "cancelled.prepped.expires",
            "An importer in PREPPED that gets a cancel discards the deferred cache expires"
                + " unprocessed.",
            Prepped.class,
            HandleExportCancel.class,
            i -> i.ends() && ImportLossRules.dropsExpires(i));
  }

  private static boolean unpinsOuter(RankStep step) {
    return step.lost().size() == 1
        && step.anExport(
            Freezing.class,
            outer ->
                step.exports()
                    .exists(inner ->
                        (inner.before() instanceof Locking || inner.before() instanceof Discovering)
                            && inner.ends()
                            && !inner.dir().equals(outer.dir())
                            && step.tree().isWithin(inner.dir(), outer.dir())));
  }
}
