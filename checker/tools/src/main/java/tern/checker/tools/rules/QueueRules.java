package tern.checker.tools.rules;

import io.vavr.collection.Set;
import tern.kernel.Dir;
import tern.kernel.Event.ClearExportQueue;
import tern.kernel.Event.ExportDirNicely;
import tern.kernel.Event.HandleConfChange;
import tern.kernel.Event.ShutdownExport;
import tern.kernel.exporting.Export.Cancelling;
import tern.kernel.exporting.Export.LoggingFinish;
import tern.kernel.exporting.Export.Notifying;
import tern.kernel.queue.ExportQueue;

/// The rules for the export queue: when a queued export starts, waits or is dropped, and which
/// events make a rank check the queue. Each [CoverageRule] is one rule that the models should
/// exercise.
final class QueueRules extends RuleTable {
  QueueRules() {
    section(Section.QUEUE);
    beginnings();
    triggers();
  }

  private void beginnings() {
    on(ExportDirNicely.class)
        .rule(
            "queue.idle",
            "A queued export starts immediately if no export is in progress.",
            s -> s.before().exports().isEmpty() && begun(s).size() == 1)
        .rule(
            "queue.room",
            "A queued export starts immediately if the total size of the exports in progress"
                + " leaves room for it.",
            s -> before(s).exporting() > 0 && before(s).entries().isEmpty() && begun(s).size() == 1)
        .rule(
            "queue.locking",
            "A queued export starts immediately although another export is in LOCKING.",
            s -> before(s).locking() == 1 && begun(s).size() == 1)
        .rule(
            "queue.full",
            "A queued export waits if the exports in progress leave no room for it.",
            s -> after(s).entries().size() > before(s).entries().size())
        .rule(
            "queue.lost",
            "A queued export is dropped if it is not allowed when its turn comes.",
            s ->
                before(s).entries().isEmpty()
                    && after(s).entries().isEmpty()
                    && begun(s).isEmpty());
    on(ClearExportQueue.class)
        .rule(
            "queue.cleared",
            "Clearing the export queue drops the waiting exports.",
            s -> !before(s).entries().isEmpty() && after(s).entries().isEmpty());
    on(ShutdownExport.class)
        .rule(
            "queue.shutdown",
            "A stopping rank also exports its subtrees through the queue, where they may have to"
                + " wait.",
            s -> after(s).entries().size() > before(s).entries().size());
  }

  private void triggers() {
    onAnyStep.rule(
        "kick.finish",
        "When an export finishes, the next export in the queue starts.",
        s ->
            (s.anExport(Notifying.class, ExportStep::ends)
                    || s.anExport(LoggingFinish.class, ExportStep::ends))
                && taken(s)
                && !begun(s).isEmpty());
    onNewMap.rule(
        "kick.cancelling",
        "A cancelled export counts against the queue's size limit until the warned bystanders"
            + " have acked.",
        s ->
            s.exports().exists(e -> becomesCancelling(e))
                && !after(s).entries().isEmpty()
                && after(s).exporting() == before(s).exporting());
    onNewMap.rule(
        "kick.loss",
        "While the cluster is degraded, the next export in the queue is dropped.",
        s -> s.map().isDegraded() && taken(s) && begun(s).isEmpty());
    onAnyStep.rule(
        "kick.none.heard",
        "The last ack of a cancelled export starts no queued export, although there is room.",
        s ->
            s.anExport(Cancelling.class, ExportStep::ends)
                && after(s).admits()
                && !after(s).entries().isEmpty());
    on(HandleConfChange.class)
        .rule(
            "kick.none.resized",
            "Raising the size limit starts no queued export, although there is room.",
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
