package tern.engine.liveness;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Step;
import tern.engine.liveness.SmallGraph.Edge;
import tern.engine.liveness.SmallGraph.Fair;

/// A brute-force reference for the liveness check. It computes reachability from all shortest
/// paths, and finds fair cycles by trying every set of states. It uses neither components nor a
/// search order.
final class Oracle {
  private static final int FAR = 1 << 20;

  private final SmallGraph graph;
  private final int size;
  private final int[][] distance;

  Oracle(SmallGraph graph, int size) {
    this.graph = graph;
    this.size = size;
    this.distance = distances((1 << size) - 1);
  }

  /// Returns the lengths of all shortest paths within a set of states (Floyd-Warshall).
  private int[][] distances(int set) {
    var distance = new int[size][size];
    for (int from = 0; from < size; from++) {
      for (int to = 0; to < size; to++) {
        distance[from][to] = from == to ? 0 : FAR;
      }
      for (var edge : in(set, from) ? graph.edgesFrom(from) : List.<Edge>of()) {
        if (in(set, edge.to()) && edge.to() != from) {
          distance[from][edge.to()] = 1;
        }
      }
    }
    for (int over = 0; over < size; over++) {
      for (int from = 0; from < size; from++) {
        for (int to = 0; to < size; to++) {
          distance[from][to] =
              Math.min(distance[from][to], distance[from][over] + distance[over][to]);
        }
      }
    }
    return distance;
  }

  private static boolean in(int set, int state) {
    return (set >> state & 1) != 0;
  }

  private IntStream reachable(int from) {
    return IntStream.range(0, size).filter(state -> distance[from][state] < FAR);
  }

  private boolean rests(int state) {
    return reachable(state).anyMatch(to -> graph.quiet().contains(to) && !isDead(to));
  }

  private boolean dies(int state) {
    return reachable(state).anyMatch(this::isDead);
  }

  private boolean isDead(int state) {
    return graph.dead().contains(state);
  }

  /// Returns the numbers of states that can reach rest, have failed, can reach only a failure, and
  /// can reach neither.
  List<Integer> rest() {
    var states = reachable(0).boxed().toList();
    var counts = new ArrayList<Integer>();
    counts.add((int) states.stream().filter(this::rests).count());
    counts.add((int) states.stream().filter(this::isDead).count());
    counts.add((int) states.stream().filter(s -> !rests(s) && dies(s) && !isDead(s)).count());
    counts.add((int) states.stream().filter(s -> !rests(s) && !dies(s)).count());
    return counts;
  }

  /// Returns the distance to the nearest state that can reach neither rest nor a failure.
  OptionalInt stuck() {
    return reachable(0)
        .filter(state -> !rests(state) && !dies(state))
        .map(state -> distance[0][state])
        .min();
  }

  /// Returns the number of failed states in which a task of the property is in progress.
  int failed(String property) {
    return (int)
        reachable(0)
            .filter(state -> isDead(state) && tasksOf(property, state).findAny().isPresent())
            .filter(state -> stem(property, state) < FAR)
            .count();
  }

  /// Returns the fewest steps with which a state is reached. For the leads-to property, the steps
  /// must pass a state that satisfies the premise, and the task must be in progress from there on.
  private int stem(String property, int state) {
    if (!property.equals(SmallGraph.RESPONSE.property())) {
      return distance[0][state];
    }
    int open =
        reachable(0).filter(s -> tasksOf(property, s).findAny().isPresent()).map(s -> 1 << s).sum();
    var within = distances(open);
    return reachable(0)
        .filter(s -> in(open, s) && isPremise(s, distance[0][s]))
        .map(s -> distance[0][s] + within[s][state])
        .min()
        .orElse(FAR);
  }

  private boolean isPremise(int state, int steps) {
    return graph.assumed().premise().contains(state) && (steps == 0 || !graph.assumed().atStart());
  }

  private Stream<String> tasksOf(String property, int state) {
    return graph.tasksIn(state).stream().filter(task -> task.startsWith(property));
  }

  /// Returns the distance to the nearest state from which a task of the property can stay in
  /// progress forever.
  OptionalInt trap(String property) {
    int[] stems = IntStream.range(0, size).map(state -> stem(property, state)).toArray();
    var nearest = OptionalInt.empty();
    for (int set = 1; set < 1 << size; set++) {
      for (int state = 0; state < size; state++) {
        int at = state;
        int all = set;
        if (in(set, state)
            && (nearest.isEmpty() || stems[state] < nearest.getAsInt())
            && stems[state] < FAR
            && tasksOf(property, at).anyMatch(task -> isTrap(all, task))) {
          nearest = OptionalInt.of(stems[state]);
        }
      }
    }
    return nearest;
  }

  /// Whether a fair behaviour can cycle through exactly these states forever while the task is in
  /// progress.
  private boolean isTrap(int set, String task) {
    var states = IntStream.range(0, size).filter(state -> in(set, state)).boxed().toList();
    if (states.stream()
        .anyMatch(s -> isDead(s) || graph.isOutside(s) || !graph.tasksIn(s).contains(task))) {
      return false;
    }
    var within = distances(set);
    var edges =
        states.stream()
            .flatMap(state -> graph.edgesFrom(state).stream())
            .filter(edge -> in(set, edge.to()));
    return states.stream().allMatch(a -> states.stream().allMatch(b -> within[a][b] < FAR))
        && isFair(states, edges.toList());
  }

  /// Whether a behaviour is fair if it visits these states and takes these edges again and again.
  private boolean isFair(List<Integer> states, List<Edge> edges) {
    return graph.assumed().fairness().stream()
        .allMatch(fair -> {
          Predicate<Integer> disabled = state -> !hasStep(fair, graph.edgesFrom(state));
          return hasStep(fair, edges)
              || (fair.strong()
                  ? states.stream().allMatch(disabled)
                  : states.stream().anyMatch(disabled));
        });
  }

  private static boolean hasStep(Fair fair, List<Edge> edges) {
    return edges.stream()
        .anyMatch(edge -> fair.sources().contains(edge.source()) && edge.from() != edge.to());
  }

  /// Whether a lasso is a valid counterexample: its steps are edges, its cycle closes and is fair,
  /// and its task stays in progress, for the leads-to property from a state of the premise on.
  boolean accepts(Lasso<Integer, Edge> lasso) {
    var states = new ArrayList<Integer>(List.of(lasso.stem().initial()));
    boolean connected = true;
    for (var step : Stream.concat(lasso.stem().steps().stream(), lasso.cycle().stream()).toList()) {
      connected &= graph.edgesFrom(states.getLast()).contains(step.event());
      connected &= step.event().to() == step.next() && !step.next().equals(states.getLast());
      states.add(step.next());
    }
    var pending = states.subList(lasso.since(), states.size());
    return connected
        && states.getLast().equals(lasso.stem().last())
        && !graph.isOutside(states.getLast())
        && pending.stream()
            .allMatch(state -> graph.tasksIn(state).contains(lasso.obligation().what()))
        && (!lasso.obligation().equals(SmallGraph.RESPONSE)
            || isPremise(pending.getFirst(), lasso.since()))
        && isFair(
            states.subList(lasso.stem().length(), states.size()),
            lasso.cycle().stream().map(Step::event).toList());
  }
}
