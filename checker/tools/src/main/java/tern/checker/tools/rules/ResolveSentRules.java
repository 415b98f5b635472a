package tern.checker.tools.rules;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Event.BootStart;
import tern.kernel.Event.HandleTableQueryReply;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message.MMDSResolve;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// The rules for sending resolve messages during a recovery: their timing, recipients and contents.
/// Each [CoverageRule] is one rule that the models should exercise.
final class ResolveSentRules extends RuleTable {
  ResolveSentRules() {
    section(Section.RECOVERY);
    gathered();
    sent();
  }

  private void gathered() {
    onNewMap.rule(
        "resolve.gather.survivor",
        "When a rank fails, each surviving rank starts waiting for its resolve message.",
        step ->
            step.serves()
                && step.failures().exists(q -> step.recoveryAfter().resolveGather().contains(q)));
    onNewMap.rule(
        "resolve.gather.recovering",
        "When a rank fails, each recovering rank waits again for its resolve message.",
        step ->
            step.stateAfter().isRecovering()
                && step.failures().exists(q -> step.recoveryAfter().resolveGather().contains(q)));
    onNewMap.rule(
        "rejoin.gather.recovering",
        "When a rank fails, each rank in rejoin also waits for its rejoin.",
        step ->
            step.stateAfter() == State.REJOIN
                && step.failures().exists(q -> step.recoveryAfter().rejoinGather().contains(q)));
    unexercisable(
        "resolve.gather.delayed", "When a rank fails, its deferred resolve message is dropped.");
    onNewMap.rule(
        "resolve.start",
        "A rank that enters resolve waits for a resolve message from each rank that was in the"
            + " cluster when its replay began.",
        step ->
            step.state() == State.REPLAY
                && step.stateAfter() == State.RESOLVE
                && !step.recoveryAfter().resolveGather().isEmpty());
    on(BootStart.class)
        .rule(
            "resolve.start.root",
            "After replay, a rank that does not own the root directory does not know the root's"
                + " authority.",
            step -> Dirfrags.hasAuthority(step.after(), Dir.ROOT, DirAuth.UNDEF))
        .rule(
            "resolve.start.root-rank",
            "After replay, the rank that owns the root directory knows that it is the root's"
                + " authority.",
            step ->
                step.stateAfter() == State.REPLAY
                    && Dirfrags.hasAuthority(step.after(), Dir.ROOT, DirAuth.sole(step.rank())));
    onNewMap.rule(
        "resolve.begins",
        "When all recovering ranks have reached resolve, each rank recomputes the set of ranks"
            + " that take part in the recovery.",
        step -> !step.before().map().isResolving() && step.map().isResolving());
    onNewMap.rule(
        "resolve.begins.again",
        "When a rank is replaced during resolve, each rank recomputes the set of ranks that"
            + " take part in the recovery.",
        step ->
            step.before().map().isResolving()
                && step.map().isResolving()
                && !step.replaced().isEmpty());
    unexercisable(
        "resolve.slaves",
        "A rank settles requests that span ranks before it sends its subtrees in a resolve"
            + " message.");
    on(HandleTableQueryReply.class)
        .rule(
            "resolve.snaps",
            "A surviving rank waits for the snapshot table before it sends its resolve messages.",
            step -> step.serves() && step.sends(MMDSResolve.class));
  }

  private void sent() {
    onNewMap.rule(
        "resolve.postponed.exporting",
        "A rank postpones its resolve messages while an export is in progress.",
        step -> postpones(step) && !step.after().exports().isEmpty());
    onNewMap.rule(
        "resolve.postponed.importing",
        "A rank postpones its resolve messages while an import is in progress.",
        step -> postpones(step) && !step.after().imports().isEmpty());
    onAnyStep.exportRule(
        "resolve.pending.export-finish",
        "A rank sends its postponed resolve messages when an export finishes.",
        Export.Notified.class,
        e ->
            (e.before() instanceof Export.Notifying || e.before() instanceof Export.LoggingFinish)
                && e.ends()
                && sendsPending(e.step()));
    onAnyStep.exportRule(
        "resolve.pending.cancel",
        "A rank sends its postponed resolve messages when a cancelled export ends.",
        Export.Cancelling.class,
        e -> e.ends() && sendsPending(e.step()));
    onAnyStep.importRule(
        "resolve.pending.import-finish",
        "A rank sends its postponed resolve messages when an import finishes.",
        Import.Named.class,
        i -> i.ends() && i.journalsSuccess() && sendsPending(i.step()));
    onAnyStep.importRule(
        "resolve.pending.abort",
        "A rank sends its postponed resolve messages when an aborted import ends.",
        Import.Aborting.class,
        i -> i.ends() && sendsPending(i.step()));
    onAnyStep.rule(
        "resolve.pending.still",
        "Resolve messages stay postponed when one migration ends while another is in progress.",
        step ->
            step.recovery().resolvesPending()
                && step.recoveryAfter().resolvesPending()
                && migrations(step.before()) > migrations(step.after()));
    onAnyStep.rule(
        "resolve.sent.recovering",
        "A rank in resolve sends its resolve message to every rank that takes part in the"
            + " recovery.",
        step ->
            step.stateAfter() == State.RESOLVE
                && receivers(step).exists(q -> step.map().stateOf(q) == State.ACTIVE));
    onAnyStep.rule(
        "resolve.sent.survivor",
        "A surviving rank sends its resolve message only to the ranks in resolve.",
        step ->
            step.serves()
                && step.sends(MMDSResolve.class)
                && !step.recoveryAfter().recoverySet().diff(receivers(step)).isEmpty());
    onAnyStep.rule(
        "resolve.sent.bounds",
        "A resolve message lists each subtree with its bounds.",
        step ->
            step.sends(
                MMDSResolve.class,
                message -> message.subtrees().values().exists(bounds -> !bounds.isEmpty())));
    onAnyStep.rule(
        "resolve.sent.merged",
        "A resolve message lists adjacent subtrees of the sender as one subtree.",
        step ->
            step.sends(
                MMDSResolve.class,
                message ->
                    step.after()
                        .cache()
                        .keysIterator()
                        .exists(d ->
                            Dirfrags.hasAuthority(step.after(), d, DirAuth.sole(step.rank()))
                                && !message.subtrees().containsKey(d))));
    onAnyStep.rule(
        "resolve.sent.imports",
        "A resolve message lists ambiguous imports separately from the sender's own subtrees.",
        step ->
            step.sends(
                MMDSResolve.class,
                message ->
                    !message.ambiguousImports().isEmpty()
                        && message
                            .ambiguousImports()
                            .keySet()
                            .intersect(message.subtrees().keySet())
                            .isEmpty()));
  }

  private static boolean postpones(RankStep step) {
    return !step.recovery().resolvesPending() && step.recoveryAfter().resolvesPending();
  }

  private static int migrations(Mds m) {
    return m.exports().size() + m.imports().size();
  }

  private static boolean sendsPending(RankStep step) {
    return step.recovery().resolvesPending() && step.sends(MMDSResolve.class);
  }

  private static TreeSet<Rank> receivers(RankStep step) {
    return step.recipients(MMDSResolve.class, _ -> true);
  }
}
