package tern.spec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tern.checker.conform.MismatchLine;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.support.Excerpt;
import tern.support.UserError;

/// Finds a path of a spec that has some recorded steps. A step may match several edges, so the
/// search follows all of them, and chooses a path backwards from the end.
final class BehaviourSearch {
  /// The maximum length of the list of enabled actions in an error message.
  private static final int MAX_LISTING = 200;

  private BehaviourSearch() {}

  /// Returns a behaviour with these steps, of which the first gives the initial state. A stuttering
  /// step is left out.
  ///
  /// @throws UserError if the spec has no such behaviour
  static Behaviour find(Spec spec, List<WantedStep> steps) {
    try (var series = spec.series()) {
      spec.graph.requireHelpers(name ->
          steps.stream().anyMatch(it -> it.call() != null && it.call().action().equals(name)));
      var reached = starts(spec.graph, steps.getFirst());
      var recorded = new ArrayList<WantedStep>();
      var layers = new ArrayList<Map<Node, Edge>>();
      for (var step : steps.subList(1, steps.size())) {
        var edges = reached.stream().flatMap(it -> it.edges(/* choices= */ true).stream()).toList();
        var layer = matchingEdges(step, edges);
        boolean stutters = step.call() == null && reached.stream().allMatch(step::reaches);
        if (!layer.isEmpty()) {
          recorded.add(step);
          layers.add(layer);
          reached = List.copyOf(layer.keySet());
        } else if (!stutters) {
          throw notAStep(spec.graph, step, edges);
        }
      }
      var path = new ArrayDeque<Edge>();
      var at = reached.getFirst();
      for (var layer : layers.reversed()) {
        path.addFirst(Objects.requireNonNull(layer.get(at)));
        at = path.getFirst().from;
      }
      return new Behaviour(series, at, List.copyOf(path), recorded);
    }
  }

  private static List<Node> starts(LazyGraph graph, WantedStep first) {
    var starts = graph.starts().stream().filter(first::reaches).toList();
    if (starts.isEmpty()) {
      throw new UserError(
          "%s is not an initial state of %s".formatted(first.place(), graph.name()));
    }
    return starts;
  }

  /// Returns an edge for each state that `step` may lead to, if possible one with the step's name.
  private static Map<Node, Edge> matchingEdges(WantedStep step, List<Edge> edges) {
    var byTarget = new LinkedHashMap<Node, Edge>();
    edges.stream()
        .filter(step::matches)
        .sorted(Comparator.comparing(it -> !step.names(it.callWithChoices())))
        .forEach(it -> byTarget.putIfAbsent(it.to, it));
    return byTarget;
  }

  private static UserError notAStep(LazyGraph graph, WantedStep step, List<Edge> edges) {
    var closest =
        edges.stream()
            .filter(it -> !step.inTlcJson() && step.namesCallOf(it))
            .min(Comparator.comparingInt(it -> step.differences(it.to).size()));
    if (closest.isPresent() && !step.differences(closest.get().to).isEmpty()) {
      return new UserError(
          "%s is not a step of %s: after %s, %s"
              .formatted(
                  step.place(),
                  graph.name(),
                  closest.get().callWithChoices(),
                  MismatchLine.of(step.differences(closest.get().to).getFirst(), "trace", "spec")));
    }
    var enabled =
        edges.stream()
            .map(it -> it.callWithChoices().toString())
            .distinct()
            .collect(Collectors.joining(", "));
    return new UserError(
        "%s is not a step of %s; enabled there: %s"
            .formatted(
                step.place(),
                graph.name(),
                enabled.isEmpty() ? "nothing" : Excerpt.of(enabled, MAX_LISTING)));
  }
}
