package tern.ceph.verify.liveness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import tern.ceph.verify.liveness.FairSource.Source;
import tern.checker.engine.Path;
import tern.engine.liveness.Obligation;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// The cycle that repeats forever at the end of a kernel behaviour. It is evaluated by the rules
/// that [Liveness] applies to a [Lasso].
///
/// @param states the states of the cycle; a single state if the behaviour stutters
/// @param taken the steps of the cycle; empty if the behaviour stutters
record TraceCycle(Model model, List<Cluster> states, List<Event> taken) {

  /// Returns the cycle formed by the last `steps` steps of `path`. Those steps must end in the
  /// state in which they began.
  static TraceCycle of(Model model, Path<Cluster, Event> path, int steps) {
    var states = new ArrayList<Cluster>(List.of(path.last()));
    var taken = new ArrayList<Event>();
    for (var step : path.steps().subList(path.length() - steps, path.length())) {
      states.add(step.next());
      taken.add(step.event());
    }
    return new TraceCycle(model, states.stream().distinct().toList(), List.copyOf(taken));
  }

  /// Returns the tasks that are in progress in every state of the cycle, and so never end.
  List<Obligation> endless() {
    var tasks = new ArrayList<>(LivenessProperties.tasks(model, states.getFirst()));
    states.forEach(state -> tasks.retainAll(LivenessProperties.tasks(model, state)));
    return tasks;
  }

  /// Returns the steps that weak fairness demands but this cycle never takes. These are the steps
  /// of each fair source, such as a channel, that is enabled throughout the cycle and never runs.
  /// The list is empty if and only if the cycle is weakly fair.
  ///
  /// @param without the kinds of sources for which fairness is not assumed
  List<Event> denied(Set<FairSource> without) {

    var offers = states.stream().map(state -> offered(state, without)).toList();
    var sources = new HashSet<>(offers.getFirst().keySet());
    offers.forEach(offer -> sources.retainAll(offer.keySet()));
    taken.forEach(event -> sources.remove(FairSource.of(event)));
    return offers.stream()
        .flatMap(offer -> offer.entrySet().stream())
        .filter(offer -> sources.contains(offer.getKey()))
        .flatMap(offer -> offer.getValue().stream())
        .distinct()
        .toList();
  }

  /// Returns the weakly fair steps that are enabled in `state`, grouped by their source, such as a
  /// channel. Steps that change nothing are left out.
  private Map<Source, List<Event>> offered(Cluster state, Set<FairSource> without) {
    var offered = new HashMap<Source, List<Event>>();
    for (var step : state.steps(model)) {
      var source = FairSource.of(step.event());
      if (source != null
          && !without.contains(source.kind())
          && state.isOwed(step.event())
          && !step.next().equals(state)) {
        offered.computeIfAbsent(source, _ -> new ArrayList<>()).add(step.event());
      }
    }
    return offered;
  }

  /// Returns the [FairSource] names of these events, formatted as a value for the option
  /// `--without`.
  static String kinds(List<Event> events) {
    return events.stream()
        .map(FairSource::of)
        .filter(Objects::nonNull)
        .map(source -> source.kind().toString())
        .distinct()
        .collect(Collectors.joining(","));
  }
}
