package tern.checker.tools.rules;

import static tern.checker.tools.rules.QueueRules.after;
import static tern.checker.tools.rules.QueueRules.before;
import static tern.checker.tools.rules.QueueRules.begun;

import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event.ReleaseLock;
import tern.kernel.queue.ExportBase;

/// The rules for splitting a large export: the choice of parts, the end of each part, and the
/// export of the remaining subtree. Each [CoverageRule] is one rule that the models should
/// exercise.
final class SplitRules extends RuleTable {
  SplitRules() {
    section("5.2");
    parts();
    section("5.3");
    ends();
  }

  private void parts() {
    onAnyStep.rule(
        "split.whole",
        "A subtree within the size limit is exported whole.",
        s -> s.after().exports().exists(e -> isWhole(s, e._1)));
    onAnyStep.rule(
        "split.large",
        "A subtree above the size limit is split, and its parts are exported.",
        s -> begins(s) && s.before().exports().isEmpty());
    onAnyStep.rule(
        "split.busy",
        "If part of a subtree is already being exported, the subtree is split and the other"
            + " parts are exported, however small.",
        s ->
            begins(s)
                && newParts(s, d -> true)
                && s.before().exports().keySet().exists(d -> isInside(s, d)));
  }

  private static boolean isWhole(RankStep s, Dir d) {
    boolean fresh = !before(s).sizes().containsKey(d) && after(s).sizes().containsKey(d);
    return fresh && s.tree().childrenOf(d).exists(s.after()::holds);
  }

  /// Whether the step starts to split a large export into smaller ones.
  private static boolean begins(RankStep s) {
    return after(s).splits().keySet().exists(tid -> !before(s).splits().containsKey(tid));
  }

  /// Whether `d` lies below the root of a subtree that the step splits.
  private static boolean isInside(RankStep s, Dir d) {
    return after(s)
        .splits()
        .exists(split ->
            !before(s).splits().containsKey(split._1)
                && !d.equals(split._2.dir())
                && s.tree().isWithin(d, split._2.dir()));
  }

  private static boolean newParts(RankStep s, Predicate<Dir> are) {
    return after(s).parents().keySet().exists(d -> begun(s).contains(d) && are.test(d));
  }

  private void ends() {
    onAnyStep.rule(
        "split.parts",
        "A split starts the exports of its parts in the same step, and cancels the export of"
            + " the whole subtree.",
        s ->
            begins(s)
                && newParts(s, d -> true)
                && after(s).splits().values().forAll(b -> !isExported(s, b.dir())));
    onAnyStep.rule(
        "split.waits",
        "A part of a split may have to wait for its locks.",
        s -> begins(s) && after(s).locking() > before(s).locking());
    on(ReleaseLock.class)
        .rule(
            "split.again",
            "A part that is too large once it has its locks is split again. Its parts belong to"
                + " the original split.",
            s ->
                before(s).parents().keySet().exists(d -> !isExported(s, d))
                    && before(s).splits().keySet().equals(after(s).splits().keySet())
                    && newParts(s, d -> true))
        .rule(
            "split.nothing",
            "A part of a split ends if everything exportable in it is already being exported. The"
                + " whole subtree is then retried.",
            s ->
                before(s).parents().keySet().exists(d -> !isExported(s, d))
                    && begun(s).forAll(d -> !before(s).parents().containsKey(d))
                    && (requestsRestart(s) || requeuesSplitTree(s)));
    onAnyStep.rule(
        "split.counted",
        "When a part of a split ends, the split's count of pending parts decreases.",
        s ->
            before(s)
                .splits()
                .exists(
                    e -> after(s).splits().get(e._1).exists(b -> b.pending() < e._2.pending())));
    onAnyStep.rule(
        "split.over",
        "After the last part of a split, the rest of the subtree is exported.",
        s -> requeuesSplitTree(s));
    onAnyStep.rule(
        "split.over.failed",
        "If no part of a split has succeeded, the rest of the subtree is not exported.",
        s ->
            over(
                s,
                b ->
                    !b.restart()
                        && b.gen() == after(s).gen()
                        && s.after().exports().isEmpty()
                        && s.after().dirfrag(b.dir()).auth()));
    onAnyStep.rule(
        "split.over.cleared",
        "If the export queue was cleared during a split, the rest of the subtree is not"
            + " exported.",
        s -> over(s, b -> b.gen() != after(s).gen() && s.after().exports().isEmpty()));
  }

  private static boolean isExported(RankStep s, Dir d) {
    return s.after().exports().containsKey(d);
  }

  private static boolean requestsRestart(RankStep s) {
    return before(s)
        .splits()
        .exists(e -> !e._2.restart() && after(s).splits().get(e._1).exists(ExportBase::restart));
  }

  /// Whether the step resumes the export of a large subtree after all the exports of its parts have
  /// ended. The step may export the rest of the subtree, split it again, or put it at the head of
  /// the export queue.
  private static boolean requeuesSplitTree(RankStep s) {
    return over(
        s,
        b ->
            begun(s).contains(b.dir())
                || begins(s)
                || after(s).entries().headOption().exists(e -> e.dir().equals(b.dir())));
  }

  private static boolean over(RankStep s, Predicate<ExportBase> is) {
    return before(s).splits().exists(e -> !after(s).splits().containsKey(e._1) && is.test(e._2));
  }
}
