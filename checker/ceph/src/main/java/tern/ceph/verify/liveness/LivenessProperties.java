package tern.ceph.verify.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import tern.ceph.trace.describe.MigrationSide;
import tern.checker.explore.Member;
import tern.engine.liveness.LivenessProblem;
import tern.engine.liveness.Obligation;
import tern.engine.system.Question;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.stopping.Shutdown;

/// The liveness requirements of the protocol: each export, import, recovery and stop ends.
///
/// TLA+: module `Liveness`.
public final class LivenessProperties {
  private LivenessProperties() {}

  /// A liveness property of the TLA+ module `Liveness`, with sentences that describe it.
  public enum Property {
    /// Every export eventually ends. Its name in the spec is `ExportEndsProp`.
    EXPORT_ENDS(
        "ExportEndsProp",
        "Every export ends, successfully or not.",
        "a subtree stays frozen, and its clients hang."),
    /// Every import eventually ends. Its name in the spec is `ImportEndsProp`.
    IMPORT_ENDS(
        "ImportEndsProp",
        "Every import ends, successfully or not.",
        "a rank can neither export the subtree again nor stop."),
    /// Every recovering rank eventually finishes its recovery or fails again. The property's name
    /// in the spec is `RecoveryEndsProp`.
    RECOVERY_ENDS(
        "RecoveryEndsProp",
        "Every recovering rank finishes its recovery, or fails again.",
        "the cluster stays degraded, and nothing can migrate."),
    /// Every stopping rank eventually stops or fails, unless the model's bounds prevent it. The
    /// property's name in the spec is `StopEndsProp`.
    STOP_ENDS(
        "StopEndsProp",
        "Every stopping rank stops or fails, unless the model's budgets leave no export "
            + "for one of its subtrees, or no standby for a failed rank.",
        "max_mds cannot be lowered.");

    private final String title;
    private final String sentence;
    private final String withoutIt;

    Property(String title, String sentence, String withoutIt) {
      this.title = title;
      this.sentence = sentence;
      this.withoutIt = withoutIt;
    }

    /// Returns a sentence that states the property.
    public String sentence() {
      return sentence;
    }

    /// Returns the consequence of violating the property.
    public String withoutIt() {
      return withoutIt;
    }

    /// Returns the property's name in the spec.
    @Override
    public String toString() {
      return title;
    }
  }

  /// Returns the liveness requirements of a model. Weak fairness is assumed for every kind of step
  /// except those in `without`.
  public static LivenessProblem<Cluster, Event> demands(Model model, Set<FairSource> without) {
    return new LivenessProblem<>(
        Arrays.stream(Property.values()).map(Property::toString).toList(),
        cluster -> tasks(model, cluster),
        event -> {
          var source = FairSource.of(event);
          return source == null || without.contains(source.kind()) ? null : source;
        });
  }

  /// Returns for each liveness property the question whether one of its tasks ever begins.
  static List<Question<Cluster, Member>> beginnings() {
    return Arrays.stream(Property.values())
        .map(it ->
            new Question<Cluster, Member>(
                it.toString(), Question.Kind.REACH, new Question.OfNode<>(node -> has(it, node))))
        .toList();
  }

  /// Whether a node shows a task of a property in progress.
  private static boolean has(Property property, Member node) {
    return switch (property) {
      case EXPORT_ENDS -> node instanceof Member.AtRank at && !at.mds().exports().isEmpty();
      case IMPORT_ENDS -> node instanceof Member.AtRank at && !at.mds().imports().isEmpty();
      case RECOVERY_ENDS ->
          node instanceof Member.AtMonitor at
              && at.monitor().map().state().values().exists(MdsMap.State::isRecovering);
      case STOP_ENDS ->
          node instanceof Member.AtMonitor at
              && at.monitor().map().state().containsValue(MdsMap.State.STOPPING);
    };
  }

  /// Returns the tasks in progress that the liveness properties require to end. A task is an
  /// export, an import, or a rank's recovery or shutdown.
  static List<Obligation> tasks(Model model, Cluster cluster) {
    var tasks = new ArrayList<Obligation>();
    cluster.mds().valuesIterator().forEach(m -> tasks.addAll(migrations(m)));
    cluster
        .monitor()
        .map()
        .state()
        .filterValues(MdsMap.State::isRecovering)
        .keySet()
        .forEach(r ->
            tasks.add(new Obligation(Property.RECOVERY_ENDS.toString(), "r" + r + "'s recovery")));
    for (var m : cluster.mds().values()) {
      if (mustStop(model, cluster, m)) {
        tasks.add(new Obligation(Property.STOP_ENDS.toString(), "r" + m.rank() + "'s stop"));
      }
    }
    return tasks;
  }

  /// Whether a rank is stopping, and no bound of the model prevents it from finishing. TLA+:
  /// `MustStop`.
  private static boolean mustStop(Model model, Cluster cluster, Mds m) {
    var map = cluster.monitor().map();
    return map.stateOf(m.rank()) == MdsMap.State.STOPPING
        && (cluster.budget().drains() > 0 || !Shutdown.mayGiveAway(model.rules(), m))
        && (cluster.budget().standbys() > 0 || !map.state().containsValue(MdsMap.State.FAILED));
  }

  private static List<Obligation> migrations(Mds m) {
    var tasks = new ArrayList<Obligation>();
    for (var side : MigrationSide.values()) {
      var property = side == MigrationSide.EXPORT ? Property.EXPORT_ENDS : Property.IMPORT_ENDS;
      for (var it : side.all(m)) {
        var what =
            "r%s's %s of %s %s (attempt %s)"
                .formatted(m.rank(), side, it.dir(), side.peer(it), it.tid());
        tasks.add(new Obligation(property.toString(), what));
      }
    }
    return tasks;
  }
}
