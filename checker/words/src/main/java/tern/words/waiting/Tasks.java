package tern.words.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;

/// Lists the unfinished activities of a rank.
final class Tasks {
  private Tasks() {}

  /// Returns the tasks of a rank, in the order of the report.
  static List<Task> tasks(ClusterView view, Rank r) {
    var m = view.mds(r);
    var tasks = new ArrayList<Task>();
    new Recoveries(view).task(r).ifPresent(tasks::add);
    if (view.runs(r)) {
      new Stops(view, r).task().ifPresent(tasks::add);
      tasks.addAll(migrations(view, r));
      m.remoteRequests()
          .aborted()
          .forEach((tid, it) -> tasks.add(new ExportPins(view).request(r, tid, it)));
      tasks.addAll(new ExportPins(view).grants(r));
      recovery(view, m, tasks);
      m.delayedExpires().keySet().forEach(d -> tasks.add(expires(view, m, d)));
    }
    return tasks;
  }

  /// Returns the waits of all tasks of a rank.
  static List<Wait> waits(ClusterView view, Rank r) {
    return tasks(view, r).stream().flatMap(task -> task.waits().stream()).toList();
  }

  /// Returns the exports of a rank, followed by its imports.
  static List<Task> migrations(ClusterView view, Rank r) {
    var tasks = new ArrayList<Task>();
    view.mds(r).exports().keySet().forEach(d -> tasks.add(Exports.of(view, r, d).task()));
    view.mds(r).imports().keySet().forEach(d -> tasks.add(Imports.of(view, r, d).task()));
    return tasks;
  }

  /// Adds the tasks that a rank has because of its own recovery or that of another rank.
  private static void recovery(ClusterView view, Mds m, List<Task> tasks) {
    var resolves = new RecoveryMessages(view);
    m.ambiguousImports()
        .keySet()
        .filter(d -> !m.imports().containsKey(d))
        .forEach(d -> tasks.add(ambiguousImport(view, m, d)));
    if (RecoveryMessages.defersResolves(m)) {
      tasks.add(resolves.deferredResolves(m.rank()));
    }
    if (m.state().isRecovering()) {
      return;
    }
    if (m.recovery().rejoinsPending()) {
      tasks.add(resolves.deferredRejoins(m.rank()));
    }
    if (!m.recovery().rejoinAckGather().isEmpty()) {
      tasks.add(resolves.unacked(m.rank()));
    }
  }

  /// Returns the [Task] of an import whose outcome is unknown after journal replay. A rank learns
  /// the outcome at the end of its `resolve` state. A rank that recovers alone skips that state, so
  /// the import stays ambiguous.
  private static Task ambiguousImport(ClusterView view, Mds m, Dir d) {
    return Task.of(
        Activity.of(Activity.Kind.DOUBT, m, d),
        "the end of its resolve",
        () ->
            m.state().isAtLeast(State.REJOIN) || m.recovery().recoverySet().isEmpty()
                ? Optional.empty()
                : new Recoveries(view).blocker(m.rank()),
        "a rank that recovers alone skips resolve");
  }

  /// Returns the [Task] in which a rank waits for the migration of `d` to end before it handles its
  /// deferred cache expire messages.
  private static Task expires(ClusterView view, Mds m, Dir d) {
    return Task.of(
        Activity.of(Activity.Kind.EXPIRES, m, d),
        "the end of the migration",
        () -> new ContextWaits(view).migration(m.rank(), d),
        "the rank has no migration of this subtree");
  }
}
