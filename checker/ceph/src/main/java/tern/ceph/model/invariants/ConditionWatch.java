package tern.ceph.model.invariants;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tern.kernel.cluster.Cluster;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.ResolvedSpec.Probe;
import tern.tla.wire.Condition;

/// Notes which [Condition]s of one invariant have arisen. Thread-safe.
final class ConditionWatch {
  private static final Comparator<Condition> BY_PLACE =
      Comparator.<Condition, String>comparing(it -> it.spot().module())
          .thenComparingInt(it -> it.spot().line())
          .thenComparingInt(it -> it.spot().column())
          .thenComparing(Condition::toString);

  private final EvaluatedInvariants evaluator;

  /// The conditions that have not arisen, and that the evaluator could always decide.
  private final List<Awaited> open;

  private static final class Awaited {
    final Probe probe;

    /// Whether the invariant has tested the condition, which it may not if another guards it.
    volatile boolean isMissed;

    Awaited(Probe probe) {
      this.probe = probe;
    }
  }

  ConditionWatch(String invariant, EvaluatedInvariants evaluator) {
    this.evaluator = evaluator;
    this.open =
        new CopyOnWriteArrayList<>(evaluator.probes(invariant).stream().map(Awaited::new).toList());
  }

  /// Whether another state could show a further condition to arise.
  boolean isOpen() {
    return !open.isEmpty();
  }

  /// Looks for the conditions in a state in which the invariant holds.
  void watch(Cluster cluster) {
    // The list would hold its lock throughout a call of removeIf.
    open.stream().filter(it -> mayArise(it, cluster)).toList().forEach(open::remove);
  }

  /// Whether a condition arises in a state, or cannot be evaluated there. Notes if it is missed.
  private boolean mayArise(Awaited condition, Cluster cluster) {
    try {
      if (evaluator.probe(condition.probe.arises(), cluster)) {
        return true;
      }
      if (!condition.isMissed && evaluator.probe(condition.probe.isMissed(), cluster)) {
        condition.isMissed = true;
      }
      return false;
    } catch (Undefined _) {
      return true;
    }
  }

  /// Returns the conditions that have not arisen, apart from those that another of them guards.
  List<Condition> missing() {
    return open.stream()
        .filter(it -> it.isMissed)
        .map(it -> it.probe.condition())
        .sorted(BY_PLACE)
        .toList();
  }
}
