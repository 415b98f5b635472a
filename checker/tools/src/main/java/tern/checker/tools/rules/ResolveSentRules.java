package tern.checker.tools.rules;

import io.vavr.collection.TreeSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event.AtRank;
import tern.kernel.Event.BootStart;
import tern.kernel.Event.HandleMdsMap;
import tern.kernel.Event.HandleTableQueryReply;
import tern.kernel.MdsMap.State;
import tern.kernel.Message.MMDSResolve;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// The rules for sending resolve messages during a recovery: their timing, recipients and contents.
/// Each [CoverageRule] is one rule that the models should exercise.
final class ResolveSentRules {
  private ResolveSentRules() {}

  static List<CoverageRule> rows() {
    return sent(gathered(new RuleListBuilder().section("1.12"))).rows();
  }

  private static RuleListBuilder gathered(RuleListBuilder table) {
    return table
        .step(
            "resolve.gather.survivor",
            "When a rank fails, each surviving rank starts waiting for its resolve message.",
            HandleMdsMap.class,
            step ->
                step.serves()
                    && step.failures()
                        .exists(q -> step.recoveryAfter().resolveGather().contains(q)))
        .step(
            "resolve.gather.recovering",
            "When a rank fails, each recovering rank waits again for its resolve message.",
            HandleMdsMap.class,
            step ->
                step.map().stateOf(step.rank()).isRecovering()
                    && step.failures()
                        .exists(q -> step.recoveryAfter().resolveGather().contains(q)))
        .step(
            "rejoin.gather.recovering",
            "When a rank fails, each rank in rejoin also waits for its rejoin.",
            HandleMdsMap.class,
            step ->
                step.map().stateOf(step.rank()) == State.REJOIN
                    && step.failures().exists(q -> step.recoveryAfter().rejoinGather().contains(q)))
        .none(
            "resolve.gather.delayed", "When a rank fails, its deferred resolve message is dropped.")
        .step(
            "resolve.start",
            "A rank that enters resolve waits for a resolve message from each rank that was in the"
                + " cluster when its replay began.",
            HandleMdsMap.class,
            step ->
                step.state() == State.REPLAY
                    && step.map().stateOf(step.rank()) == State.RESOLVE
                    && !step.recoveryAfter().resolveGather().isEmpty())
        .step(
            "resolve.start.root",
            "After replay, a rank that does not own the root directory does not know the root's"
                + " authority.",
            BootStart.class,
            step -> Dirfrags.has(step.after(), Dir.ROOT, DirAuth.UNDEF))
        .step(
            "resolve.start.root-rank",
            "After replay, the rank that owns the root directory knows that it is the root's"
                + " authority.",
            BootStart.class,
            step ->
                step.map().stateOf(step.rank()) == State.REPLAY
                    && Dirfrags.has(step.after(), Dir.ROOT, DirAuth.sole(step.rank())))
        .step(
            "resolve.begins",
            "When all recovering ranks have reached resolve, each rank recomputes the set of ranks"
                + " that take part in the recovery.",
            HandleMdsMap.class,
            step -> !step.before().map().isResolving() && step.map().isResolving())
        .step(
            "resolve.begins.again",
            "When a rank is replaced during resolve, each rank recomputes the set of ranks that"
                + " take part in the recovery.",
            HandleMdsMap.class,
            step ->
                step.before().map().isResolving()
                    && step.map().isResolving()
                    && !step.replaced().isEmpty())
        .none(
            "resolve.slaves",
            "A rank settles requests that span ranks before it sends its subtrees in a resolve"
                + " message.")
        .step(
            "resolve.snaps",
            "A surviving rank waits for the snapshot table before it sends its resolve messages.",
            HandleTableQueryReply.class,
            step -> step.serves() && !step.sent(MMDSResolve.class).isEmpty());
  }

  private static RuleListBuilder sent(RuleListBuilder table) {
    return table
        .step(
            "resolve.postponed.exporting",
            "A rank postpones its resolve messages while an export is in progress.",
            HandleMdsMap.class,
            step -> postpones(step) && !step.after().exports().isEmpty())
        .step(
            "resolve.postponed.importing",
            "A rank postpones its resolve messages while an import is in progress.",
            HandleMdsMap.class,
            step -> postpones(step) && !step.after().imports().isEmpty())
        .export(
            "resolve.pending.export-finish",
            "A rank sends its postponed resolve messages when an export finishes.",
            Export.Notified.class,
            AtRank.class,
            e ->
                (e.before() instanceof Export.Notifying
                        || e.before() instanceof Export.LoggingFinish)
                    && e.ends()
                    && sendsPending(e.step()))
        .export(
            "resolve.pending.cancel",
            "A rank sends its postponed resolve messages when a cancelled export ends.",
            Export.Cancelling.class,
            AtRank.class,
            e -> e.ends() && sendsPending(e.step()))
        .imported(
            "resolve.pending.import-finish",
            "A rank sends its postponed resolve messages when an import finishes.",
            Import.Named.class,
            AtRank.class,
            i -> i.ends() && i.logsEnd(true) && sendsPending(i.step()))
        .imported(
            "resolve.pending.abort",
            "A rank sends its postponed resolve messages when an aborted import ends.",
            Import.Aborting.class,
            AtRank.class,
            i -> i.ends() && sendsPending(i.step()))
        .step(
            "resolve.pending.still",
            "Resolve messages stay postponed when one migration ends while another is in progress.",
            AtRank.class,
            step ->
                step.recovery().resolvesPending()
                    && step.recoveryAfter().resolvesPending()
                    && migrations(step, true) > migrations(step, false))
        .step(
            "resolve.sent.recovering",
            "A rank in resolve sends its resolve message to every rank that takes part in the"
                + " recovery.",
            AtRank.class,
            step ->
                step.map().stateOf(step.rank()) == State.RESOLVE
                    && !receivers(step).isEmpty()
                    && receivers(step).exists(q -> step.map().stateOf(q) == State.ACTIVE))
        .step(
            "resolve.sent.survivor",
            "A surviving rank sends its resolve message only to the ranks in resolve.",
            AtRank.class,
            step ->
                step.serves()
                    && !receivers(step).isEmpty()
                    && !step.recoveryAfter().recoverySet().diff(receivers(step)).isEmpty())
        .step(
            "resolve.sent.bounds",
            "A resolve message lists each subtree with its bounds.",
            AtRank.class,
            sends((_, message) -> message.subtrees().exists(s -> !s._2.isEmpty())))
        .step(
            "resolve.sent.merged",
            "A resolve message lists adjacent subtrees of the sender as one subtree.",
            AtRank.class,
            sends((step, message) ->
                step.after()
                    .cache()
                    .exists(held ->
                        held._2.dirAuth().equals(DirAuth.sole(step.rank()))
                            && !message.subtrees().containsKey(held._1))))
        .step(
            "resolve.sent.imports",
            "A resolve message lists ambiguous imports separately from the sender's own subtrees.",
            AtRank.class,
            sends((_, message) ->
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

  private static int migrations(RankStep step, boolean before) {
    var m = before ? step.before() : step.after();
    return m.exports().size() + m.imports().size();
  }

  private static boolean sendsPending(RankStep step) {
    return step.recovery().resolvesPending() && !receivers(step).isEmpty();
  }

  static TreeSet<Rank> receivers(RankStep step) {
    return step.recipients(MMDSResolve.class, _ -> true);
  }

  private static Predicate<RankStep> sends(BiPredicate<RankStep, MMDSResolve> what) {
    return step -> step.sent(MMDSResolve.class).exists(message -> what.test(step, message));
  }
}
