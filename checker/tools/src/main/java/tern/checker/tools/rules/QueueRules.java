package tern.checker.tools.rules;

import io.vavr.collection.Set;
import java.util.List;
import tern.kernel.Dir;
import tern.kernel.Event.AtRank;
import tern.kernel.Event.ClearExportQueue;
import tern.kernel.Event.ExportDirNicely;
import tern.kernel.Event.HandleConfChange;
import tern.kernel.Event.HandleMdsMap;
import tern.kernel.Event.ShutdownExport;
import tern.kernel.exporting.Export.Cancelling;
import tern.kernel.exporting.Export.LoggingFinish;
import tern.kernel.exporting.Export.Notifying;
import tern.kernel.queue.ExportQueue;

/// The rules for the export queue: when a queued export starts, waits or is dropped, and which
/// events make a rank check the queue. Each [CoverageRule] is one rule that the models should
/// exercise.
final class QueueRules {
  private QueueRules() {}

  static List<CoverageRule> rows() {
    return triggers(beginnings(new RuleListBuilder().section("5.1"))).rows();
  }

  private static RuleListBuilder beginnings(RuleListBuilder table) {
    return table
        .step(
            "queue.idle",
            "A queued export starts immediately if no export is in progress.",
            ExportDirNicely.class,
            s -> s.before().exports().isEmpty() && begun(s).size() == 1)
        .step(
            "queue.room",
            "A queued export starts immediately if the total size of the exports in progress"
                + " leaves room for it.",
            ExportDirNicely.class,
            s -> before(s).exporting() > 0 && before(s).entries().isEmpty() && begun(s).size() == 1)
        .step(
            "queue.locking",
            "A queued export starts immediately although another export is in LOCKING.",
            ExportDirNicely.class,
            s -> before(s).locking() == 1 && begun(s).size() == 1)
        .step(
            "queue.full",
            "A queued export waits if the exports in progress leave no room for it.",
            ExportDirNicely.class,
            s -> after(s).entries().size() > before(s).entries().size())
        .step(
            "queue.lost",
            "A queued export is dropped if it is not allowed when its turn comes.",
            ExportDirNicely.class,
            s ->
                before(s).entries().isEmpty() && after(s).entries().isEmpty() && begun(s).isEmpty())
        .step(
            "queue.cleared",
            "Clearing the export queue drops the waiting exports.",
            ClearExportQueue.class,
            s -> !before(s).entries().isEmpty() && after(s).entries().isEmpty())
        .step(
            "queue.shutdown",
            "A stopping rank also exports its subtrees through the queue, where they may have to"
                + " wait.",
            ShutdownExport.class,
            s -> after(s).entries().size() > before(s).entries().size());
  }

  private static RuleListBuilder triggers(RuleListBuilder table) {
    return table
        .step(
            "kick.finish",
            "When an export finishes, the next export in the queue starts.",
            AtRank.class,
            s ->
                (s.anExport(Notifying.class, ExportStep::ends)
                        || s.anExport(LoggingFinish.class, ExportStep::ends))
                    && taken(s)
                    && !begun(s).isEmpty())
        .step(
            "kick.cancelling",
            "A cancelled export counts against the queue's size limit until the warned bystanders"
                + " have acked.",
            HandleMdsMap.class,
            s ->
                s.exports().exists(e -> becomesCancelling(e))
                    && !after(s).entries().isEmpty()
                    && after(s).exporting() == before(s).exporting())
        .step(
            "kick.loss",
            "While the cluster is degraded, the next export in the queue is dropped.",
            HandleMdsMap.class,
            s -> s.map().isDegraded() && taken(s) && begun(s).isEmpty())
        .step(
            "kick.none.heard",
            "The last ack of a cancelled export starts no queued export, although there is room.",
            AtRank.class,
            s ->
                s.anExport(Cancelling.class, ExportStep::ends)
                    && after(s).admits()
                    && !after(s).entries().isEmpty())
        .step(
            "kick.none.resized",
            "Raising the size limit starts no queued export, although there is room.",
            HandleConfChange.class,
            s -> after(s).admits() && !after(s).entries().isEmpty());
  }

  private static boolean becomesCancelling(ExportStep e) {
    return !(e.before() instanceof Cancelling) && e.endsUpIn(Cancelling.class);
  }

  static ExportQueue before(RankStep s) {
    return s.before().exportQueue();
  }

  static ExportQueue after(RankStep s) {
    return s.after().exportQueue();
  }

  /// Returns the roots of the exports that the step starts.
  static Set<Dir> begun(RankStep s) {
    return s.after().exports().keySet().removeAll(s.before().exports().keySet());
  }

  /// Whether the step shortens the export queue.
  private static boolean taken(RankStep s) {
    return after(s).entries().size() < before(s).entries().size();
  }
}
