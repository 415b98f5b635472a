package tern.ceph.verify.liveness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tern.binding.report.TraceConclusion;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.engine.Path;
import tern.engine.liveness.Lasso;
import tern.engine.liveness.Liveness;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// Explains the counterexamples to liveness properties.
///
/// @param without the kinds of step for which weak fairness was not assumed
public record LivenessStory(Model model, Set<FairSource> without) {

  /// A behaviour with the explanation of its violation.
  public record Counterexample(ValuePath behaviour, TraceConclusion ending) {}

  /// Returns the shortest counterexample in which no rank aborts; the first one if there is a tie.
  public Optional<Counterexample> shortest(
      Liveness<Cluster, Event> liveness, Function<ValuePath, TraceConclusions.Repairs> repairs) {
    return counterexamples(liveness, repairs).stream()
        .min(Comparator.comparingInt(counterexample -> counterexample.behaviour().moves().size()));
  }

  /// Returns a counterexample for each violated property. Violations that occur only if a rank
  /// aborts are left out.
  List<Counterexample> counterexamples(
      Liveness<Cluster, Event> liveness, Function<ValuePath, TraceConclusions.Repairs> repairs) {
    var machine = new KernelMachine(model);
    Function<ValuePath, TraceEnding> endings =
        it -> new TraceEnding(model, without, repairs.apply(it));
    var counterexamples = new ArrayList<Counterexample>();
    liveness
        .rest()
        .witness()
        .map(machine::behaviour)
        .ifPresent(behaviour ->
            counterexamples.add(
                new Counterexample(behaviour, endings.apply(behaviour).ofStuck(behaviour))));
    for (var ends : liveness.ends()) {
      ends.lasso()
          .map(lasso -> machine.behaviour(lasso.stem(), lasso.cycle()))
          .ifPresent(behaviour ->
              counterexamples.add(
                  new Counterexample(behaviour, endings.apply(behaviour).of(behaviour))));
    }
    return counterexamples;
  }

  /// Returns a sentence that names the exempt wait in which a counterexample ends, if it does.
  Optional<String> exemptWait(Lasso<Cluster, Event> lasso) {
    return Exemption.of(model, lasso.stem().last(), lasso.obligation()).map(Exemption::sentence);
  }

  ValuePath behaviour(Path<Cluster, Event> path) {
    return new KernelMachine(model).behaviour(path);
  }

  /// Returns the steps of a lasso that repeat forever.
  ValuePath cycle(Lasso<Cluster, Event> lasso) {
    return behaviour(new Path<>(lasso.stem().last(), lasso.cycle()));
  }
}
