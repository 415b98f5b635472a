package tern.engine.serve;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.page.PageJson;
import tern.engine.page.PageJson.Claim;
import tern.harness.Check;

/// The graph that a page carries: every state of a protocol that can be reached from some starting
/// points, and the steps that lead to those points. Not thread-safe.
public final class PageGraph<S, N, M, E> {
  /// The maximum number of characters of a graph's JSON, before compression.
  private static final int MAX_JSON_LENGTH = 20_000_000;

  /// The maximum number of states that a search adds to a [#sample].
  private static final int MAX_SAMPLE = TitledGraph.MAX_STATES / 10;

  private final TitledGraph<S, N, M, E> graph;

  /// The states that a starting point reaches. The page has all their steps.
  private final Set<TitledGraph<S, N, M, E>.Vertex> reached = new HashSet<>();

  /// The steps that lead to a starting point.
  private final Set<TitledGraph<S, N, M, E>.Edge> approaches = new HashSet<>();

  /// The explorer's graph from the initial states, if they were added as a starting point.
  private @Nullable StateGraph<S, E> wholeGraph;

  /// Creates a graph without a starting point.
  public PageGraph(NodeSystem<S, N, M, E> protocol) {
    this.graph = new TitledGraph<>(protocol);
  }

  /// Adds the state after some steps as a starting point, and returns those steps' exact titles.
  ///
  /// @throws StepNotEnabledException if the steps cannot be taken
  /// @throws TooLargeForPageException if the starting point reaches too many states
  public List<String> addStart(List<String> titles) {
    var path = graph.follow(titles);
    approaches.addAll(path);
    var start = graph.endOf(path);
    if (!reached.contains(start)) {
      var explored = explore(start);
      reached.addAll(reachable(start, edge -> true));
      if (path.isEmpty()) {
        wholeGraph = explored;
      }
    }
    return graph.titlesOf(path);
  }

  /// Adds a predicate that the page can use as a goal under the given name.
  public void addGoal(String name, PageGoal<S> test) {
    graph.addGoal(name, test);
  }

  private StateGraph<S, E> explore(TitledGraph<S, N, M, E>.Vertex start) {
    return SizeCheck.explore(graph.systemFrom(start), graph.states().allProperties());
  }

  /// Returns the states that `allowed` steps reach from `start`, in breadth-first order.
  private List<TitledGraph<S, N, M, E>.Vertex> reachable(
      TitledGraph<S, N, M, E>.Vertex start, Predicate<TitledGraph<S, N, M, E>.Edge> allowed) {
    var found = new ArrayList<>(List.of(start));
    var seen = new HashSet<>(found);
    for (int i = 0; i < found.size(); i++) {
      for (var edge : found.get(i).edges()) {
        if (allowed.test(edge) && seen.add(edge.to)) {
          found.add(edge.to);
        }
      }
    }
    return found;
  }

  /// Adds a starting point, and returns the titles of a shortest path from it to a goal, if any.
  public Optional<List<String>> shortestPath(List<String> start, String goal) {
    var first = graph.endOf(graph.follow(addStart(start)));
    var test = requireNonNull(graph.goals().get(goal), goal);
    var queue = new ArrayList<>(List.of(first));
    Map<TitledGraph<S, N, M, E>.Vertex, TitledGraph<S, N, M, E>.Edge> arrivals = new HashMap<>();
    for (int i = 0; i < queue.size(); i++) {
      var vertex = queue.get(i);
      if (vertex.satisfies(test)) {
        var titles = new ArrayList<String>();
        for (var edge = arrivals.get(vertex); edge != null; edge = arrivals.get(edge.from)) {
          titles.add(edge.title());
        }
        return Optional.of(titles.reversed());
      }
      for (var edge : vertex.edges()) {
        if (!edge.to.equals(first) && arrivals.putIfAbsent(edge.to, edge) == null) {
          queue.add(edge.to);
        }
      }
    }
    return Optional.empty();
  }

  /// Returns for each of these steps the number of steps that its title could mean. It means the
  /// first of them.
  public List<Integer> meanings(List<String> titles) {
    var path = graph.follow(titles);
    return IntStream.range(0, path.size())
        .mapToObj(i -> graph.meanings(path.get(i), titles.get(i)))
        .toList();
  }

  /// Describes the nearest step that throws after a starting point, if there is one.
  public Optional<String> exceptionAfter(List<String> start) {
    var states = reachable(graph.endOf(graph.follow(start)), edge -> true);
    return states.stream().flatMap(it -> it.exception().stream()).findFirst();
  }

  /// Returns the states found so far, and then, lazily, those nearest to the initial states.
  public Stream<S> sample() {
    int furtherStates = isWhole() ? 1 : MAX_SAMPLE; // a whole graph lacks none; 1 is the minimum
    var limits = new Limits(furtherStates, SizeCheck.MAX_TIME);
    var system = graph.states().system();
    var nearest =
        Stream.of(new Explorer(/* threads= */ 1).catching())
            .map(it -> it.explore(system, List.of(), limits, ExploreProgress.NONE))
            .flatMap(it -> IntStream.range(0, it.size()).mapToObj(it::state));
    return Stream.concat(graph.knownStates(), nearest);
  }

  /// Returns the number of states within the protocol's bound that the starting points reach.
  public int states() {
    return (int) reached.stream().filter(it -> it.isWithinBound()).count();
  }

  private boolean isWhole() {
    return reached.contains(graph.root());
  }

  /// Returns the graph as JSON for the page.
  ///
  /// @param set the protocol's settings, one `name=value` on each line
  /// @throws TooLargeForPageException if the page would be slow to open
  public String json(String model, String set) {
    if (states() > TitledGraph.MAX_STATES) {
      throw TooLargeForPageException.tooManyStates();
    }
    var numbers = new LinkedHashMap<TitledGraph<S, N, M, E>.Vertex, Integer>();
    reachable(graph.root(), this::isShown).forEach(it -> numbers.put(it, numbers.size()));
    var json = graph.newJson();
    for (var vertex : numbers.keySet()) {
      var edges = vertex.edges().stream().filter(this::isShown).toList();
      json.addState(vertex.pageFacts(edges.size()));
      edges.forEach(it -> json.addStep(it.action, requireNonNull(numbers.get(it.to))));
    }
    var text = json.compactGraph(claims(), graph.goals().keySet());
    if (text.length() > MAX_JSON_LENGTH) {
      throw new TooLargeForPageException(
          "its states and steps take more than %s MB".formatted(MAX_JSON_LENGTH / 1_000_000));
    }
    return PageJson.packGraph(model, set, isWhole(), text);
  }

  private boolean isShown(TitledGraph<S, N, M, E>.Edge edge) {
    return reached.contains(edge.from) || approaches.contains(edge);
  }

  /// Returns the properties, with the verdicts on liveness if the graph is whole.
  private List<Claim> claims() {
    var claims = new PageClaims<>(graph);
    if (!isWhole() || !claims.hasLiveness()) {
      return claims.undecided();
    }
    var explored = wholeGraph == null ? explore(graph.root()) : wholeGraph;
    return claims.decidedIn(explored, Check.DEFAULT_LIMITS.time());
  }
}
