package tern.checker.conform;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import tern.checker.conform.JavaGraph.Edge;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.engine.shrink.Cut;

/// Finds a short route to a failure of a [ComparedGraph]. It removes steps, and takes shortcuts
/// through the compared states, for as long as some failure remains. Its work is limited, since the
/// tries on a long route that cannot be shortened would take quadratic time.
final class RouteShrinker<S, E> {
  /// The length up to which runs of every length are cut out. Longer ones are halved.
  private static final int SHORT_RUN = 8;

  /// The work that a new state counts as. A step from a compared state counts as 1.
  private static final int STATE_WORK = 20;

  /// The work that is allowed beyond that of the replay itself.
  private static final int EXTRA_WORK = 20_000 * STATE_WORK;

  private final ComparedGraph<S, E> graph;
  private final List<Integer> starts;
  private long workLeft;

  /// Prepares to shrink the failure of a replay that was allowed to compare `states` states.
  RouteShrinker(ComparedGraph<S, E> graph, List<Integer> starts, int states) {
    this.graph = graph;
    this.starts = starts;
    this.workLeft = (long) states * STATE_WORK + EXTRA_WORK;
  }

  /// Returns a route to a failure, of which the graph must have one.
  Route<E> shrunk() {
    var best = shortestKnown();
    for (int before = Integer.MAX_VALUE; best.length() < before; best = shortestKnown()) {
      before = best.length();
      for (int size = before / 2; size > 0; size = size > SHORT_RUN ? size / 2 : size - 1) {
        best = withoutRuns(best, size);
      }
    }
    return best;
  }

  private Route<E> withoutRuns(Route<E> route, int size) {
    var best = route;
    int stride = Math.ceilDiv(size, SHORT_RUN);
    for (int from = best.length() - size;
        from >= 0 && workLeft > 0;
        from = Math.min(from - stride, best.length() - size)) {
      var rest = new Route<>(best.start(), new Cut(from, from + size).apply(best.edges()));
      best =
          retake(rest, /* replaces= */ false)
              .or(() -> retake(rest, /* replaces= */ true))
              .orElse(best);
    }
    return best;
  }

  /// Takes some steps again, and returns them if they lead to a failure. A disabled step is left
  /// out.
  ///
  /// @param replaces whether the most similar call of its action is taken instead, since the
  ///   removal of steps changes parameters such as epochs
  private Optional<Route<E>> retake(Route<E> wanted, boolean replaces) {
    var route = new Route<E>(wanted.start(), new ArrayList<>());
    for (var step : wanted.edges()) {
      var call = step.step().action();
      workLeft -= graph.isCompared(route.end()) ? 1 : STATE_WORK;
      var node = graph.at(route.end());
      if (node.failure() == null) {
        node.edges().stream()
            .filter(it -> replaces ? isSameAction(it, step) : it.step().action().equals(call))
            .min(
                Comparator.comparingInt(
                    it -> Diff.between(parameters(it), parameters(step)).size()))
            .ifPresent(route.edges()::add);
      }
    }
    return Optional.of(route).filter(it -> graph.at(it.end()).failure() != null);
  }

  private boolean isSameAction(Edge<E> one, Edge<E> other) {
    var protocol = graph.comparison.protocol;
    return protocol.action(one.event()).equals(protocol.action(other.event()));
  }

  private static Value parameters(Edge<?> edge) {
    return Value.tuple(edge.step().action().parameters());
  }

  /// Returns a shortest route to a failure among those that pass only through compared states.
  private Route<E> shortestKnown() {
    record Arrival<E>(int from, Edge<E> edge) {}
    var arrivals = new HashMap<Integer, Arrival<E>>();
    var queue = new ArrayDeque<>(starts.stream().filter(graph::isCompared).toList());
    var seen = new HashSet<>(starts);
    int at = queue.remove();
    for (; graph.at(at).failure() == null; at = queue.remove()) {
      for (var edge : graph.at(at).edges()) {
        if (graph.isCompared(edge.target()) && seen.add(edge.target())) {
          arrivals.put(edge.target(), new Arrival<>(at, edge));
          queue.add(edge.target());
        }
      }
    }
    var edges = new ArrayList<Edge<E>>();
    for (var it = arrivals.get(at); it != null; it = arrivals.get(at)) {
      edges.add(it.edge());
      at = it.from();
    }
    return new Route<>(at, List.copyOf(edges.reversed()));
  }
}
