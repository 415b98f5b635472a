package tern.ceph.verify.liveness;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import tern.ceph.trace.describe.SpentBudget;
import tern.engine.liveness.Obligation;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.QuietInvariants;

/// Searches for a path from one state to a quiescent state. `QuiescenceResult` answers the same
/// question for all states of a graph. The search is depth-first and tries weakly fair steps first,
/// because they lead towards quiescence.
final class QuiescenceSearch {
  /// The maximum number of states to visit.
  private static final int MAX_STATES = 5_000;

  static final Property AT_REST =
      Invariants.mustHold().find(property -> property.name().equals("RestInv")).get();

  /// The result of a search for a quiescent state.
  enum Found {
    /// A quiescent state is reachable.
    REST,
    /// An assertion failure is reachable, but no quiescent state is.
    FAILURE,
    /// Neither a quiescent state nor an assertion failure is reachable.
    NOTHING,
    /// The search reached its limit of states.
    UNKNOWN
  }

  private final Model model;
  private final Set<Cluster> seen = new HashSet<>();
  private final ArrayDeque<Cluster> stack = new ArrayDeque<>();

  private QuiescenceSearch(Model model) {
    this.model = model;
  }

  static Found from(Model model, Cluster cluster) {
    var search = new QuiescenceSearch(model);
    search.add(cluster);
    return search.run();
  }

  /// Whether the steps that must eventually happen can end a task without an assertion failure.
  /// Returns false if the search reaches its limit.
  static boolean canEnd(Model model, Cluster start, Obligation task) {
    var search = new QuiescenceSearch(model);
    search.add(start);
    while (!search.stack.isEmpty() && search.seen.size() <= MAX_STATES) {
      var cluster = search.stack.pop();
      // A stop is no longer a task once its budget is spent, but it has not ended.
      if (!LivenessProperties.tasks(model, SpentBudget.refilled(cluster)).contains(task)) {
        return true;
      }
      cluster
          .steps(model)
          .filter(step -> cluster.isOwed(step.event()) && step.next().isAlive())
          .forEach(step -> search.add(step.next()));
    }
    return false;
  }

  private Found run() {
    boolean fails = false;
    while (!stack.isEmpty()) {
      if (seen.size() > MAX_STATES) {
        return Found.UNKNOWN;
      }
      var cluster = stack.pop();
      if (!cluster.isAlive()) {
        fails = true;
        continue;
      }
      var steps = cluster.steps(model);
      var fair = steps.filter(step -> cluster.isOwed(step.event()));
      if (QuietInvariants.isQuiet(cluster) || (fair.isEmpty() && AT_REST.holds(model, cluster))) {
        return Found.REST;
      }
      // The fair steps are pushed last, so that they are tried first.
      steps.removeAll(fair).appendAll(fair).forEach(step -> add(step.next()));
    }
    return fails ? Found.FAILURE : Found.NOTHING;
  }

  private void add(Cluster cluster) {
    if (seen.add(cluster)) {
      stack.push(cluster);
    }
  }
}
