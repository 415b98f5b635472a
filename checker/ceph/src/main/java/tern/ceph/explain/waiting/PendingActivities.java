package tern.ceph.explain.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;

/// Lists the unfinished activities of a rank.
final class PendingActivities {
  private PendingActivities() {}

  /// Returns the activities of a rank, in the order of the report.
  static List<PendingActivity> of(ClusterView view, Rank r) {
    var m = view.mds(r);
    var activities = new ArrayList<PendingActivity>();
    new RecoveryWaits(view).pending(r).ifPresent(activities::add);
    if (view.runs(r)) {
      new StopWaits(view, r).pending().ifPresent(activities::add);
      activities.addAll(migrations(view, r));
      m.remoteRequests()
          .aborted()
          .forEach((tid, it) -> activities.add(new ExportPins(view).request(r, tid, it)));
      activities.addAll(new ExportPins(view).grants(r));
      activities.addAll(ofRecoveries(view, m));
      m.delayedExpires().keySet().forEach(d -> activities.add(expires(view, m, d)));
      activities.addAll(waiters(view, m));
    }
    return activities;
  }

  /// Returns the waits of all activities of a rank.
  static List<Wait> waits(ClusterView view, Rank r) {
    return of(view, r).stream().flatMap(pending -> pending.waits().stream()).toList();
  }

  /// Returns the exports of a rank, followed by its imports.
  static List<PendingActivity> migrations(ClusterView view, Rank r) {
    var activities = new ArrayList<PendingActivity>();
    view.mds(r)
        .exports()
        .keySet()
        .forEach(d -> activities.add(ExportWaits.of(view, r, d).pending()));
    view.mds(r)
        .imports()
        .keySet()
        .forEach(d -> activities.add(ImportWaits.of(view, r, d).pending()));
    return activities;
  }

  /// Returns an activity for each waiter that the waits of no migration or leftover request show.
  private static List<PendingActivity> waiters(ClusterView view, Mds m) {
    var activities = new ArrayList<PendingActivity>();
    for (var waiter : m.waiting().reject(it -> belongsToMigration(m, it.context())).distinct()) {
      var activity = Activity.ofWaiter(m, waiter);
      var waits =
          waiter
              .dirs()
              .toJavaStream()
              .map(d -> new ContextWaits(view).condition(activity, waiter.on(), d));
      activities.add(new PendingActivity(activity, waits.toList()));
    }
    return activities;
  }

  private static boolean belongsToMigration(Mds m, Context context) {
    return switch (context) {
      case Context.DispatchExportDir(var d, var tid, _) ->
          exports(m, d, tid) || m.remoteRequests().aborted().containsKey(tid);
      case Context.ExportFrozen(var d, var tid) -> exports(m, d, tid);
      case Context.ResumeExportDiscover(var from, var it) -> imports(m, it.dir(), from, it.tid());
      case Context.ResumeExportPrep(var from, var it) -> imports(m, it.dir(), from, it.tid());
      case Context.RetryExportDir(var from, var it) -> imports(m, it.dir(), from, it.tid());
      default -> false;
    };
  }

  private static boolean exports(Mds m, Dir d, int tid) {
    return m.exports().get(d).exists(it -> it.tid() == tid);
  }

  private static boolean imports(Mds m, Dir d, Rank from, int tid) {
    return m.imports().get(d).exists(it -> it.peer().equals(from) && it.tid() == tid);
  }

  /// Returns the activities that a rank has because of its own recovery or that of another rank.
  private static List<PendingActivity> ofRecoveries(ClusterView view, Mds m) {
    var activities = new ArrayList<PendingActivity>();
    var messages = new RecoveryMessages(view);
    m.ambiguousImports()
        .keySet()
        .filter(d -> !m.imports().containsKey(d))
        .forEach(d -> activities.add(ambiguousImport(view, m, d)));
    if (RecoveryMessages.defersResolves(m)) {
      activities.add(messages.deferredResolves(m.rank()));
    }
    if (m.state().isRecovering()) {
      return activities;
    }
    if (m.recovery().rejoinsPending()) {
      activities.add(messages.deferredRejoins(m.rank()));
    }
    if (!RecoveryMessages.missingAcks(m).isEmpty()) {
      activities.add(messages.unacked(m.rank()));
    }
    return activities;
  }

  /// Returns the [PendingActivity] of an import whose outcome is unknown after journal replay. A
  /// rank learns the outcome at the end of its `resolve` state. A rank that recovers alone skips
  /// that state, so the import stays ambiguous.
  private static PendingActivity ambiguousImport(ClusterView view, Mds m, Dir d) {
    return PendingActivity.of(
        Activity.ofDir(Activity.Kind.DOUBT, m, d),
        "the end of its resolve",
        () ->
            m.state().isAtLeast(State.REJOIN) || m.recovery().recoverySet().isEmpty()
                ? Optional.empty()
                : new RecoveryWaits(view).blocker(m.rank()),
        "a rank that recovers alone skips resolve");
  }

  /// Returns the [PendingActivity] in which a rank waits for the migration of `d` to end before it
  /// handles its deferred cache expire messages.
  private static PendingActivity expires(ClusterView view, Mds m, Dir d) {
    return PendingActivity.of(
        Activity.ofDir(Activity.Kind.EXPIRES, m, d),
        "the end of the migration",
        () -> new ContextWaits(view).migration(m.rank(), d),
        "the rank has no migration of this subtree");
  }
}
