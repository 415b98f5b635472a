package tern.checker.tools.rules;

import tern.kernel.Event.HandleExportCancel;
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
final class LossRules extends RuleTable {
  LossRules() {
    section(Section.FAILURE_DETAILS);
    onNewMap.rule(
        "loss.pins.freezing",
        "handle_mds_failure_or_stop auth-pins each export in FREEZING while it loops over the"
            + " exports, even if the subtree is already frozen.",
        step ->
            step.lost().size() == 1
                && step.anExport(
                    Freezing.class, e -> e.ends() && !Dirfrags.inFreeze(step.after(), e.dir())));
    onNewMap.rule(
        "loss.pins.nested",
        "Cancelling an export inside a freezing subtree may release the last auth pin there."
            + " The failure handler's own pin keeps the freeze from completing.",
        LossRules::unpinsOuter);
    onNewMap.rule(
        "loss.once",
        "A rank's failure and its replacement arrive in one MDS map: the migrator handles the"
            + " failure once.",
        step -> step.replaced().exists(q -> step.before().map().isUp(q)));
    onNewMap.rule(
        "loss.twice",
        "A rank's failure and its replacement arrive in two MDS maps: the migrator handles the"
            + " failure twice, and the rank again waits for a resolve.",
        step ->
            step.replaced()
                .exists(q ->
                    !step.before().map().isUp(q)
                        && step.recoveryAfter().resolveGather().contains(q)));
    onNewMap.importRule(
        "loss.twice.acking",
        "When the exporter's failure is handled a second time, an import in ACKING is again"
            + " recorded as ambiguous, and is otherwise unchanged.",
        Acking.class,
        i ->
            i.losesPeer()
                && i.step().before().ambiguousImports().containsKey(i.dir())
                && i.isUnchanged()
                && ImportLossRules.isAmbiguous(i));
    onNewMap.rule(
        "loss.kick",
        "While it handles a rank's stop, the migrator checks the export queue, which can start"
            + " a new export.",
        s -> !s.stopped().isEmpty() && !QueueRules.begun(s).isEmpty());
    onNewMap.importRule(
        "reverse.order",
        "To revert an import in LOGGINGSTART, the importer journals the failure, then notifies"
            + " the bystanders, and stays in ABORTING until they ack.",
        LoggingStart.class,
        i -> i.losesPeer() && i.endsUpIn(Aborting.class) && i.journalsFailure());
    on(HandleMdsMapAndTrim.class)
        .importRule(
            "reverse.trim",
            "A subtree whose import is reverted in LOGGINGSTART may be trimmed from the cache"
                + " immediately.",
            LoggingStart.class,
            i -> i.losesPeer() && i.step().shrinksCache());
    on(HandleExportCancel.class)
        .importRule(
            "cancelled.prepped",
            "An importer in PREPPED that gets a cancel unpins, restores the exporter's authority"
                + " and unfreezes the subtree. It notifies no rank.",
            Prepped.class,
            i -> i.ends() && ImportLossRules.unfreezes(i) && i.step().effects().isEmpty())
        .importRule(
            "cancelled.prepped.expires",
            "An importer in PREPPED that gets a cancel discards the deferred cache expires"
                + " unprocessed.",
            Prepped.class,
            i -> i.ends() && i.releasesExpires());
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
