package tern.checker.tools.rules;

import static tern.checker.tools.rules.QueueRules.after;
import static tern.checker.tools.rules.QueueRules.before;
import static tern.checker.tools.rules.QueueRules.begun;

import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event.ReleaseLock;
import tern.kernel.queue.ExportBase;

/// The rules for splitting a large export: the choice of parts, the end of each part, and the
/// export of the remaining subtree. Each [CoverageRule] is one rule that the models should
/// exercise.
final class SplitRules extends RuleTable {
  SplitRules() {
    section(Section.SPLIT);
    parts();
    section(Section.PARTS);
    ends();
  }

  private void parts() {
    onAnyStep.rule(
        "split.whole",
        "A subtree within the size limit is exported whole.",
        s -> s.after().exports().keysIterator().exists(d -> isExportedWhole(s, d)));
    onAnyStep.rule(
        "split.large",
        "A subtree above the size limit is split, and its parts are exported.",
        s -> beginsSplit(s) && s.before().exports().isEmpty());
    onAnyStep.rule(
        "split.busy",
        "If part of a subtree is already being exported, the subtree is split and the other"
            + " parts are exported, however small.",
        s ->
            beginsSplit(s)
                && beginsPart(s)
                && s.before().exports().keySet().exists(d -> isInsideNewSplit(s, d)));
  }

  private static boolean isExportedWhole(RankStep s, Dir d) {
    boolean fresh = !before(s).sizes().containsKey(d) && after(s).sizes().containsKey(d);
    return fresh && s.tree().childrenOf(d).exists(s.after()::holds);
  }

  /// Whether the step starts to split a large export into smaller ones.
  private static boolean beginsSplit(RankStep s) {
    return after(s).splits().keySet().exists(tid -> !before(s).splits().containsKey(tid));
  }

  /// Whether `d` lies below the root of a subtree that the step splits.
  private static boolean isInsideNewSplit(RankStep s, Dir d) {
    return after(s)
        .splits()
        .removeAll(before(s).splits().keySet())
        .values()
        .exists(split -> !d.equals(split.dir()) && s.tree().isWithin(d, split.dir()));
  }

  /// Whether the step begins the export of a part of a split.
  private static boolean beginsPart(RankStep s) {
    return after(s).parents().keySet().exists(begun(s)::contains);
  }

  private void ends() {
    onAnyStep.rule(
        "split.parts",
        "A split starts the exports of its parts in the same step, and cancels the export of"
            + " the whole subtree.",
        s ->
            beginsSplit(s)
                && beginsPart(s)
                && after(s).splits().values().forAll(split -> !isExported(s, split.dir())));
    onAnyStep.rule(
        "split.waits",
        "A part of a split may have to wait for its locks.",
        s -> beginsSplit(s) && after(s).locking() > before(s).locking());
    on(ReleaseLock.class)
        .rule(
            "split.again",
            "A part that is too large once it has its locks is split again. Its parts belong to"
                + " the original split.",
            s ->
                before(s).parents().keySet().exists(d -> !isExported(s, d))
                    && before(s).splits().keySet().equals(after(s).splits().keySet())
                    && beginsPart(s))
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
        s -> changesSplit(s, (old, now) -> now.pending() < old.pending()));
    onAnyStep.rule(
        "split.over",
        "After the last part of a split, the rest of the subtree is exported.",
        s -> requeuesSplitTree(s));
    onAnyStep.rule(
        "split.over.failed",
        "If no part of a split has succeeded, the rest of the subtree is not exported.",
        s ->
            endsSplit(
                s,
                split ->
                    !split.restart()
                        && split.gen() == after(s).gen()
                        && s.after().exports().isEmpty()
                        && s.after().dirfrag(split.dir()).auth()));
    onAnyStep.rule(
        "split.over.cleared",
        "If the export queue was cleared during a split, the rest of the subtree is not"
            + " exported.",
        s -> endsSplit(s, split -> split.gen() != after(s).gen() && s.after().exports().isEmpty()));
  }

  private static boolean isExported(RankStep s, Dir d) {
    return s.after().exports().containsKey(d);
  }

  private static boolean requestsRestart(RankStep s) {
    return changesSplit(s, (old, now) -> !old.restart() && now.restart());
  }

  /// Whether some split exists before and after the step, and its two states pass the test.
  private static boolean changesSplit(RankStep s, BiPredicate<ExportBase, ExportBase> test) {
    var splits = before(s).splits();
    return splits
        .keysIterator()
        .exists(
            tid -> after(s).splits().get(tid).exists(now -> test.test(splits.get(tid).get(), now)));
  }

  /// Whether the step resumes the export of a large subtree after all the exports of its parts have
  /// ended. The step may export the rest of the subtree, split it again, or put it at the head of
  /// the export queue.
  private static boolean requeuesSplitTree(RankStep s) {
    return endsSplit(
        s,
        split ->
            begun(s).contains(split.dir())
                || beginsSplit(s)
                || after(s).entries().headOption().exists(e -> e.dir().equals(split.dir())));
  }

  /// Whether the step ends a split that passes the test.
  private static boolean endsSplit(RankStep s, Predicate<ExportBase> test) {
    return before(s).splits().removeAll(after(s).splits().keySet()).values().exists(test);
  }
}
