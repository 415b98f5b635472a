package tern.ceph;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.binding.Capabilities;
import tern.binding.GoalSearch;
import tern.binding.TraceView;
import tern.binding.report.TraceConclusion;
import tern.ceph.explain.FewestFaults;
import tern.ceph.explain.Reduction;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.shrink.KernelViolation;
import tern.ceph.verify.liveness.FairSource;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.ValuePath;

/// The analyses that only Ceph's models offer.
record CephAnalysis(CephBinding ceph) implements Capabilities.Analysis<Cluster, Event> {
  @Override
  public ValuePath reduce(ValuePath behaviour, Consumer<String> notes) {
    ceph.own().requireEvaluable(behaviour);
    var reduced = Reduction.of(ceph.model(), ceph.own().properties(), behaviour);
    notes.accept(reduced.sentence());
    return reduced.behaviour();
  }

  @Override
  public TraceConclusion conclusion(ValuePath behaviour, Set<String> unfair) {
    return ceph.conclusion(behaviour, sources(unfair));
  }

  @Override
  public TraceView explain(ValuePath behaviour, TraceConclusion conclusion) {
    return ceph.explainer().explainWithUnchecked(behaviour, conclusion);
  }

  /// Says how few faults suffice to reach the violations in which a behaviour ends.
  @Override
  public String describeFewestFaults(ValuePath behaviour, TraceConclusion conclusion) {
    var model = ceph.model();
    var violations =
        KernelViolation.at(model, ceph.own().properties(), KernelMachine.path(behaviour));
    if (violations.isEmpty() && conclusion.bad()) {
      return "The minimum number of faults is unknown: --fewest-faults needs a trace whose last state violates a safety property.";
    }
    requireStateViolations(violations);
    Predicate<Cluster> hasViolations =
        state -> violations.stream().allMatch(it -> it.isIn(model, state, state));
    return FewestFaults.fewest(model, hasViolations).sentence(model);
  }

  /// Searches for the path to a goal that needs the fewest faults, and notes their number.
  @Override
  public GoalSearch<Cluster, Event> findWithFewestFaults(
      Predicate<Cluster> goal, Consumer<String> notes) {
    var faults = FewestFaults.fewest(ceph.model(), goal);
    notes.accept(faults.sentence(ceph.model()));
    return faults.search();
  }

  private static void requireStateViolations(List<KernelViolation> violations) {
    if (violations.isEmpty()) {
      throw new TraceFormatException(
          "--fewest-faults needs a trace that ends in a violation, and this trace does not");
    }
    for (var violation : violations) {
      if (violation instanceof KernelViolation.Forbidden(var property)) {
        throw new TraceFormatException(
            "--fewest-faults searches for states, but "
                + property.name()
                + " is a property of steps; remove the option");
      }
    }
  }

  private static Set<FairSource> sources(Set<String> names) {
    return new TreeSet<>(
        Stream.of(FairSource.values()).filter(it -> names.contains(it.toString())).toList());
  }
}
