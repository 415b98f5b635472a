package tern.checker.liveness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tern.checker.engine.Path;
import tern.checker.engine.liveness.Task;
import tern.checker.liveness.FairSource.Source;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// What is repeated for ever at the end of a behaviour of the kernel, judged as [Liveness] judges a
/// [Lasso] of its graph.
///
/// @param states the states that recur; one where nothing happens any more
/// @param taken the steps between them; none there
record Repetition(Model model, List<Cluster> states, List<Event> taken) {
  Repetition {
    states = List.copyOf(states);
    taken = List.copyOf(taken);
  }

  /// The last steps of a path, which lead back to where they begin.
  static Repetition of(Model model, Path<Cluster, Event> path, int steps) {
    var states = new ArrayList<Cluster>(List.of(path.last()));
    var taken = new ArrayList<Event>();
    for (var step : path.steps().subList(path.length() - steps, path.length())) {
      states.add(step.next());
      taken.add(step.event());
    }
    return new Repetition(model, states.stream().distinct().toList(), taken);
  }

  /// What goes on in every state, so that it never ends.
  List<Task> endless() {
    var tasks = new ArrayList<>(Migrations.tasks(model, states.getFirst()));
    states.forEach(state -> tasks.retainAll(Migrations.tasks(model, state)));
    return tasks;
  }

  /// The steps of fair sources that have one to take in every state and never take any. There are
  /// none exactly if the repetition is fair.
  ///
  /// @param without the kinds of sources that are not taken for fair
  List<Event> denied(Set<FairSource> without) {
    var sources = new HashSet<Source>();
    var offers = states.stream().map(state -> offered(state, without)).toList();
    sources.addAll(offers.getFirst().keySet());
    offers.forEach(offer -> sources.retainAll(offer.keySet()));
    taken.forEach(event -> sources.remove(FairSource.of(event)));
    return offers.stream()
        .flatMap(offer -> offer.entrySet().stream())
        .filter(offer -> sources.contains(offer.getKey()))
        .flatMap(offer -> offer.getValue().stream())
        .distinct()
        .toList();
  }

  /// What each fair source owes in a state; a step that changes nothing serves none.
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

  /// The kinds of sources of some steps, as the command line takes them.
  static String kinds(List<Event> events) {
    return events.stream()
        .map(FairSource::of)
        .flatMap(java.util.stream.Stream::ofNullable)
        .map(source -> source.kind().toString())
        .distinct()
        .collect(Collectors.joining(","));
  }
}
