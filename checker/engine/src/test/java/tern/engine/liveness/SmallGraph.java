package tern.engine.liveness;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tern.checker.engine.Bounded;
import tern.checker.engine.Step;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.liveness.LivenessProblem.Condition;
import tern.engine.liveness.LivenessProblem.Response;
import tern.harness.StateMachine;

/// A test graph defined by a list of edges. State 0 is the initial state.
///
/// @param tasks the tasks in progress in each state; a task's first letter is its property's name
/// @param quiet the quiescent states
/// @param dead the states with a fatal failure
record SmallGraph(
    List<Edge> edges,
    Map<Integer, List<String>> tasks,
    Set<Integer> quiet,
    Set<Integer> dead,
    Assumed assumed)
    implements StateMachine<Integer, SmallGraph.Edge>, Bounded<Integer> {
  static final List<String> PROPERTIES = List.of("A", "B", "R");

  /// The only task of the leads-to property.
  static final Obligation RESPONSE = new Obligation("R", "R1");

  private static final Pattern EDGE = Pattern.compile("(\\d)-(\\d)>(\\d)");

  /// @param source the fair source that takes the edge, or 0
  /// @param number distinguishes edges between the same two states
  record Edge(int from, int to, int source, int number) {}

  /// A fairness condition on the edges of some sources.
  record Fair(Set<Integer> sources, boolean strong) {}

  /// The fairness conditions, the states that satisfy the premise of the leads-to property, and the
  /// states outside the bound.
  record Assumed(List<Fair> fairness, Set<Integer> premise, boolean atStart, Set<Integer> outside) {
    /// Weak fairness of each source, and no bound.
    static final Assumed PLAIN =
        new Assumed(
            IntStream.rangeClosed(1, 9).mapToObj(it -> new Fair(Set.of(it), false)).toList(),
            Set.of(),
            false,
            Set.of());
  }

  /// Parses a graph from edges such as `0-1>2`, which leads from 0 to 2 by fair source 1. Source 0,
  /// as in `0-0>2`, marks an optional step.
  static SmallGraph of(String edges) {
    var list = new ArrayList<Edge>();
    var matcher = EDGE.matcher(edges);
    while (matcher.find()) {
      int from = Integer.parseInt(matcher.group(1));
      int source = Integer.parseInt(matcher.group(2));
      int to = Integer.parseInt(matcher.group(3));
      list.add(new Edge(from, to, source, list.size()));
    }
    return new SmallGraph(list, Map.of(), Set.of(), Set.of(), Assumed.PLAIN);
  }

  /// Returns a copy in which each given task is in progress in the listed states.
  SmallGraph with(Map<String, List<Integer>> statesOfTasks) {
    var byState = new TreeMap<Integer, List<String>>();
    statesOfTasks.forEach((task, states) ->
        states.forEach(state -> byState.computeIfAbsent(state, _ -> new ArrayList<>()).add(task)));
    return new SmallGraph(edges, byState, quiet, dead, assumed);
  }

  SmallGraph withQuiet(Integer... states) {
    return new SmallGraph(edges, tasks, Set.of(states), dead, assumed);
  }

  SmallGraph withDead(Integer... states) {
    return new SmallGraph(edges, tasks, quiet, Set.of(states), assumed);
  }

  SmallGraph assuming(Assumed other) {
    return new SmallGraph(edges, tasks, quiet, dead, other);
  }

  @Override
  public List<Predicate<Integer>> bounds() {
    return assumed.outside().isEmpty() ? List.of() : List.of(state -> !isOutside(state));
  }

  boolean isOutside(int state) {
    return assumed.outside().contains(state) && state != 0 && !dead.contains(state);
  }

  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, Edge>> steps(Integer state) {
    return edges.stream()
        .filter(edge -> edge.from() == state)
        .map(edge -> new Step<>(edge, edge.to()))
        .toList();
  }

  List<Edge> edgesFrom(int state) {
    return dead.contains(state) || isOutside(state)
        ? List.of()
        : edges.stream().filter(edge -> edge.from() == state).toList();
  }

  List<String> tasksIn(int state) {
    return tasks.getOrDefault(state, List.of());
  }

  @Override
  public Optional<String> failure(Integer state) {
    return dead.contains(state) ? Optional.of("Dead") : Optional.empty();
  }

  @Override
  public boolean isQuiet(Integer state) {
    return quiet.contains(state);
  }

  @Override
  public String action(Edge edge) {
    return "Edge";
  }

  LivenessProblem<Integer, Edge> demands() {
    return new LivenessProblem<>(
        PROPERTIES,
        state ->
            tasksIn(state).stream()
                .map(task -> new Obligation(task.substring(0, 1), task))
                .toList(),
        List.of(
            new Response<>(
                RESPONSE,
                assumed.premise()::contains,
                assumed.atStart(),
                state -> !tasksIn(state).contains(RESPONSE.what()))),
        Set.of(),
        (edge, node, fair, state) ->
            assumed.fairness().stream()
                .filter(it -> it.sources().contains(edge.source()))
                .map(it -> new Condition(it, it.strong(), true))
                .toList());
  }

  /// Explores the graph. For half of all graphs, the search records its steps.
  StateGraph<Integer, Edge> explore() {
    List<Predicate<Integer>> goals = edges.size() % 2 == 0 ? List.of() : List.of(_ -> true);
    return new Explorer(1)
        .exactFor(goals)
        .explore(this, List.of(), Limits.NONE, ExploreProgress.NONE);
  }

  Liveness<Integer, Edge> check() {
    return Liveness.check(explore(), demands(), _ -> true).orElseThrow();
  }

  TerminationResult<Integer, Edge> ends(String property) {
    return check().ends().stream()
        .filter(ends -> ends.property().equals(property))
        .findFirst()
        .orElseThrow();
  }
}
