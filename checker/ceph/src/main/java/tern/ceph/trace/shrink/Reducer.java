package tern.ceph.trace.shrink;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import tern.checker.engine.Path;
import tern.engine.shrink.Cut;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;

/// Shortens a counterexample by dropping the steps that its violation does not need. Each shortened
/// trace is replayed on the kernel, and is kept only if it ends in the same violations.
///
/// The reducer first drops the steps that did not causally lead to the violation, together with the
/// steps that depend on them. If the violation is a failed assertion, only the last step and its
/// causal past remain. The reducer then drops ever shorter runs of steps, as in delta debugging
/// (Zeller and Hildebrandt), until no single step can be dropped. The result is deterministic.
public final class Reducer {

  /// A shortened counterexample, with the number of steps that were dropped from it.
  ///
  /// @param path the shortened trace
  /// @param violations the violations that both the original and the shortened trace have
  /// @param outside the number of steps that were dropped because they did not causally lead to the
  ///   violations
  /// @param unneeded the number of other dropped steps
  public record Reduced(
      Path<Cluster, Event> path, List<KernelViolation> violations, int outside, int unneeded) {
    public Reduced {
      violations = List.copyOf(violations);
    }
  }

  private final Model model;
  private final List<KernelViolation> violations;
  private Path<Cluster, Event> path;

  private Reducer(Model model, Path<Cluster, Event> path, List<KernelViolation> violations) {
    this.model = model;
    this.path = path;
    this.violations = violations;
  }

  /// Shortens a trace to the steps that are needed to reproduce the violations at its end. If there
  /// is no violation at the end, the earliest violations in the trace are used instead. Returns
  /// empty if the trace has no violation at all.
  ///
  /// @param own a user's invariants
  public static Optional<Reduced> reduce(
      Model model, List<Property> own, Path<Cluster, Event> path) {
    var violations = violationsToKeep(model, own, path);
    return violations.isEmpty()
        ? Optional.empty()
        : Optional.of(new Reducer(model, path, violations).reduced());
  }

  private static List<KernelViolation> violationsToKeep(
      Model model, List<Property> own, Path<Cluster, Event> path) {
    var found = KernelViolation.at(model, own, path);
    for (int step = 0; step <= path.length() && found.isEmpty(); step++) {
      found = KernelViolation.in(model, own, path.state(Math.max(0, step - 1)), path.state(step));
    }
    return found;
  }

  private Reduced reduced() {
    int all = path.length();
    if (all > 0) {
      dropOutside();
    }
    int inside = path.length();
    Cut.minimise(() -> path.length(), this::tryWithout);
    return new Reduced(path, violations, all - inside, inside - path.length());
  }

  /// Tries to drop all steps outside the causal past of the last step. Then tries to drop each
  /// remaining step, together with the steps that causally depend on it.
  private void dropOutside() {
    var past = new Rerun(model, path, violations).causality().past(path.length());
    var others = new BitSet();
    others.set(1, path.length() + 1);
    others.andNot(past);
    tryWithout(others);
    for (int step = path.length(); step > 0; step--) {
      if (step <= path.length()) {
        tryWithout(new Rerun(model, path, violations).causality().future(step));
      }
    }
  }

  private void tryWithout(Cut cut) {
    var steps = new BitSet();
    steps.set(cut.from() + 1, cut.to() + 1);
    tryWithout(steps);
  }

  private void tryWithout(BitSet steps) {
    new Rerun(model, path, violations)
        .without(steps)
        .filter(left -> left.length() < path.length())
        .ifPresent(left -> path = left);
  }
}
