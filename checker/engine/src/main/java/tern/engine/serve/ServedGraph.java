package tern.engine.serve;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.Limits;
import tern.engine.page.PageJson;
import tern.engine.page.PageJson.Claim;
import tern.engine.page.PageJson.Facts;
import tern.engine.page.PageState;
import tern.engine.page.PageStates;
import tern.engine.page.PageTrail;
import tern.engine.usercode.Watchdog;

/// The graph behind `tern serve`, which computes only the states and searches that the page asks
/// for. A state is named by the titles of the steps that lead to it. Not thread-safe.
public final class ServedGraph<S, N, M, E> {
  private final TitledGraph<S, N, M, E> graph;
  private final PageClaims<S, N, M, E> claims;
  private final Map<String, Predicate<S>> goals = new LinkedHashMap<>();

  /// The result of a search, as the page's type `Found`.
  ///
  /// @param way the titles of a shortest path to the goal, if one is `found`
  /// @param complete whether the search has found the goal, or seen every state
  /// @param bounded whether the protocol's bound has cut the search
  /// @param threw whether the search has left out steps that throw
  /// @param properties the properties with the verdicts on liveness, if the search has decided them
  public record Found(
      boolean found,
      List<String> way,
      int states,
      boolean complete,
      boolean bounded,
      boolean threw,
      @Nullable List<Claim> properties) {
    public String json() {
      return PageJson.text(this);
    }
  }

  public ServedGraph(NodeSystem<S, N, M, E> protocol) {
    this.graph = new TitledGraph<>(protocol);
    this.claims = new PageClaims<>(graph);
  }

  /// Adds a predicate that the page can use as a goal under the given name.
  public void addGoal(String name, Predicate<S> test) {
    graph.addGoal(name, PageGoal.of(test));
    goals.putIfAbsent(name, test);
  }

  /// Returns the number of states that this graph keeps in memory.
  public int size() {
    return graph.size();
  }

  /// Returns the exact titles of steps from the initial state.
  ///
  /// @throws StepNotEnabledException if the steps cannot be taken
  public List<String> exactTitles(List<String> titles) {
    return graph.titlesOf(graph.follow(titles));
  }

  /// Returns the states along a run as JSON, as far as its steps are enabled. A step that leaves
  /// these states leads to a last state, of which nothing is known.
  ///
  /// @param known the number of states at the beginning of the run that are left out
  public String part(String model, String set, List<String> titles, int known) {
    var numbers = new LinkedHashMap<TitledGraph<S, N, M, E>.Vertex, Integer>();
    Stream.concat(Stream.of(graph.root()), enabledPrefix(titles).stream().map(it -> it.to))
        .skip(known)
        .forEach(it -> numbers.putIfAbsent(it, numbers.size()));
    int unknown = numbers.size();
    var json = graph.newJson();
    for (var vertex : numbers.keySet()) {
      json.addState(vertex.pageFacts(vertex.edges().size()));
      for (var edge : vertex.edges()) {
        json.addStep(edge.action, numbers.getOrDefault(edge.to, unknown));
      }
    }
    json.addState(Facts.UNKNOWN);
    var text = json.graph(claims.undecided(), graph.goals().keySet());
    return PageJson.packGraph(model, set, /* whole= */ true, text);
  }

  private List<TitledGraph<S, N, M, E>.Edge> enabledPrefix(List<String> titles) {
    try {
      return graph.follow(titles);
    } catch (StepNotEnabledException e) {
      return graph.follow(titles.subList(0, e.index()));
    }
  }

  /// Searches from the state after some steps for a goal, for `PROPERTY holds` or `PROPERTY fails`,
  /// or for any violation if `goal` is empty, as the page writes it.
  public Found search(List<String> titles, String goal, Limits limits) {
    var start = graph.endOf(graph.follow(titles));
    if (start.exception().isPresent()) {
      return new Found(
          goal.isEmpty(),
          List.of(),
          /* states= */ 0,
          /* complete= */ true,
          /* bounded= */ false,
          /* threw= */ false,
          /* properties= */ null);
    }
    var ahead = new PageStates<>(graph.systemFrom(start), graph.states().allProperties());
    Watchdog.inOwnCode(); // the explorer has its own watchdog
    var search = PageSearch.of(ahead, goals, goal, limits);
    var explored = search.graph();
    if (search.path().isEmpty() && explored.hang().isPresent()) {
      throw explored.hang().get();
    }
    boolean isWhole = explored.complete() && goal.isEmpty() && start.equals(graph.root());
    var verdicts =
        isWhole && claims.hasLiveness() ? claims.decidedIn(explored, limits.time()) : null;
    Watchdog.at(titles);
    var found =
        search
            .path()
            .map(it -> graph.titlesFrom(start, PageTrail.of(ahead, it)))
            .map(it -> goal.isEmpty() ? withThrowingStep(titles, it) : it);
    return new Found(
        found.isPresent(),
        found.orElse(List.of()),
        explored.expanded() - explored.outside(),
        found.isPresent() || explored.complete(),
        explored.outside() > 0,
        explored.caught().stream().anyMatch(it -> it.thrown().isOfProtocol()),
        verdicts);
  }

  /// Adds the step that throws to a way to a violation, unless its last state has one of its own.
  private List<String> withThrowingStep(List<String> before, List<String> way) {
    var end = graph.endOf(graph.follow(Stream.concat(before.stream(), way.stream()).toList()));
    var step =
        end.edges().stream()
            .filter(
                it -> !end.isViolating() && it.action.caption().kind() == PageState.Kind.THROWS);
    return Stream.concat(way.stream(), step.limit(1).map(it -> it.title())).toList();
  }
}
