package tern.ceph.explain.waiting;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.kernel.MdsMap.State;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// The definition of "a wait can end", computed in the plainest way as a reference for
/// [WaitSearch]: steps that must eventually happen lead, without an assertion failure, to a state
/// that does not have the wait.
final class Verdicts {
  private final Model model;
  private final Map<Cluster, State> states = new HashMap<>();

  /// A state with its waits and, once they have been computed, its successors.
  private final class State {
    private final Cluster cluster;
    private final Set<Wait.Key> waits;
    private @Nullable List<State> successors;

    private State(Cluster cluster) {
      this.cluster = cluster;
      this.waits =
          cluster.isAlive()
              ? waits(ClusterView.of(model, cluster)).stream()
                  .map(Wait::key)
                  .collect(Collectors.toSet())
              : Set.of();
    }

    private List<State> successors() {
      if (successors == null) {
        successors =
            cluster
                .steps(model)
                .filter(step -> cluster.isOwed(step.event()))
                .map(step -> state(step.next()))
                .toJavaList();
      }
      return successors;
    }
  }

  Verdicts(Model model) {
    this.model = model;
  }

  /// Returns the waits of all ranks.
  static List<Wait> waits(ClusterView view) {
    return view.ranks().stream().flatMap(r -> PendingActivities.waits(view, r).stream()).toList();
  }

  private State state(Cluster cluster) {
    return states.computeIfAbsent(cluster, State::new);
  }

  /// Whether a wait of the given state can end.
  boolean canEnd(Cluster cluster, Wait.Key key) {
    var open = new ArrayDeque<>(List.of(state(cluster)));
    var seen = new HashSet<>(open);
    while (!open.isEmpty()) {
      for (var next : open.removeLast().successors()) {
        if (next.cluster.isAlive() && seen.add(next)) {
          if (!next.waits.contains(key)) {
            return true;
          }
          open.add(next);
        }
      }
    }
    return false;
  }
}
