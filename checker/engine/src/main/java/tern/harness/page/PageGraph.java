package tern.harness.page;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import java.nio.IntBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Renamed;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Text;
import tern.checker.engine.guard.Guard;
import tern.checker.engine.guard.Watchdog;
import tern.harness.Check;
import tern.harness.Property;
import tern.harness.Result;
import tern.harness.StableText;
import tern.harness.Walk.Parts;
import tern.harness.page.PageJson.Claim;
import tern.harness.page.PageJson.Facts;
import tern.harness.page.PageState.Action;
import tern.harness.page.PageState.Caption;

/// The states of a protocol that can be reached from some starting points, for the browser page. A
/// step is named by its title, in which white space is ignored. Not thread-safe.
public final class PageGraph<S, N, M, E> {
  /// The most states of a graph.
  public static final int MOST_STATES = 200_000;

  /// The most characters of a graph's JSON, before compression.
  private static final int MOST_TEXT = 20_000_000;

  private static final int MOST_GROWING_STEPS = 500;
  private static final Duration MOST_TIME = Duration.ofSeconds(30);

  private final NodeSystem<S, N, M, E> protocol;
  private final PageStates<S, N, M, E> scenes;
  private final Map<Object, Integer> values = new HashMap<>();
  private final Map<IntBuffer, Vertex> vertices = new HashMap<>();
  private final Map<Action, Action> actions = new HashMap<>();
  private final Map<String, Predicate<S>> goals = new LinkedHashMap<>();
  private final Set<Vertex> open = new HashSet<>();

  /// The steps that lead to a starting point.
  private final Set<Edge> approaches = new HashSet<>();

  /// The initial state, or a state before them if there are several.
  private final Vertex root;

  private @Nullable StateGraph<S, E> explored;

  /// Thrown if the page cannot hold the graph. The message is a clause about the protocol.
  public static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLarge(String message) {
      super(message);
    }
  }

  /// Thrown if a title names no enabled step.
  public static final class NotEnabled extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final int index;

    NotEnabled(int index, String title, List<String> enabled) {
      super(
          "step %s, %s, is not enabled; enabled steps: %s"
              .formatted(
                  index + 1, title, enabled.isEmpty() ? "none" : String.join("; ", enabled)));
      this.index = index;
    }

    /// Returns the position of the title, from 0.
    public int index() {
      return index;
    }
  }

  private final class Edge {
    final Vertex from;
    final Action action;
    final Vertex to;

    Edge(Vertex from, Action action, Vertex to) {
      this.from = from;
      this.action = actions.computeIfAbsent(action, it -> it);
      this.to = to;
    }

    String title() {
      return action.caption().title();
    }
  }

  private final class Vertex {
    final @Nullable Parts<N, M> parts;
    final PageState scene;
    private final List<Edge> edges = new ArrayList<>();
    @Nullable Facts facts;

    Vertex(@Nullable Parts<N, M> parts) {
      this.parts = parts;
      this.scene = parts == null ? PageState.EMPTY : scenes.scene(parts);
    }

    List<Edge> edges() {
      if (facts == null && parts != null) {
        var visit = scenes.visit(parts);
        facts = visit.facts();
        visit
            .exits()
            .forEach((title, exit) -> {
              var to = vertex(exit.next());
              edges.add(new Edge(this, scenes.action(title, exit, scene, to.scene), to));
            });
      }
      return edges;
    }

    boolean satisfies(Predicate<S> goal) {
      return parts != null && goal.test(scenes.state(parts));
    }
  }

  /// Creates a graph without a starting point.
  public PageGraph(NodeSystem<S, N, M, E> protocol) {
    this.protocol = protocol;
    this.scenes = new PageStates<>(protocol, Check.all(protocol, List.of()));
    var starts = scenes.starts();
    this.root = starts.size() == 1 ? vertex(starts.getFirst()) : new Vertex(null);
    if (root.parts == null) {
      var kinds = scenes.properties.stream().map(Property::kind);
      var truths = kinds.map(it -> it == Property.Kind.ALWAYS || it == Property.Kind.NO_DEADLOCK);
      root.facts = new Facts(truths.toList(), List.of(), List.of(), false, false);
      var orders = new HashMap<Parts<N, M>, String>();
      for (var start :
          starts.stream()
              .sorted(comparing(it -> orders.computeIfAbsent(it, scenes::order)))
              .toList()) {
        var to = vertex(start);
        var caption = Caption.of("Start " + (root.edges.size() + 1));
        root.edges.add(new Edge(root, root.scene.to(to.scene, caption, false), to));
      }
    }
  }

  private Vertex vertex(Parts<N, M> parts) {
    var key = IntBuffer.allocate(parts.nodes().size() + parts.links().size() + 1);
    for (var list : List.of(parts.nodes(), parts.links(), List.of(parts.budget()))) {
      list.forEach(it -> key.put(values.computeIfAbsent(it, unused -> values.size())));
    }
    return vertices.computeIfAbsent(key.flip(), unused -> new Vertex(parts));
  }

  /// Adds a starting point with all states that can be reached from it, and returns the exact
  /// titles of the steps that lead to it.
  ///
  /// @throws NotEnabled if the steps cannot be taken
  /// @throws TooLarge if the graph would have more than [#MOST_STATES]
  public List<String> start(List<String> titles) {
    var path = follow(titles);
    approaches.addAll(path);
    var start = end(path);
    if (!open.contains(start)) {
      var count = explore(start);
      open.addAll(reach(start, it -> false, it -> true).keySet());
      explored = path.isEmpty() ? count : explored;
    }
    return path.stream().map(Edge::title).toList();
  }

  /// Runs the explorer, which is much faster than the description of each state for the page.
  private StateGraph<S, E> explore(Vertex start) {
    var system = from(start);
    var explorer = new Explorer(Runtime.getRuntime().availableProcessors()).catching();
    for (int most : List.of(MOST_STATES / 100, MOST_STATES / 10, MOST_STATES)) {
      var limits = new Limits(most, MOST_TIME, Runtime.getRuntime().maxMemory());
      var graph =
          explorer.explore(
              system, Check.questions(scenes.properties), limits, ExploreProgress.NONE);
      if (graph.complete() && graph.size() <= MOST_STATES) {
        return graph;
      }
      if (graph.size() <= most) {
        throw new TooLarge(
            Text.format(
                "its first %,d states have used up the memory or %d seconds",
                graph.size(), MOST_TIME.toSeconds()));
      }
      // States that grow with each step would take quadratic time to reach the limit.
      var texts = new StableText<>(system);
      int growth =
          texts.contents(graph.state(graph.size() - 1)).length()
              - texts.contents(graph.state(0)).length();
      if (graph.depth() > MOST_GROWING_STEPS && growth > graph.depth()) {
        throw new TooLarge(
            "its states keep growing for more than %s steps".formatted(MOST_GROWING_STEPS));
      }
    }
    throw tooManyStates();
  }

  private NodeSystem<S, N, M, E> from(Vertex start) {
    var at = start.equals(root) ? null : start.parts;
    return at == null ? scenes.system : Guard.from(protocol, at.nodes(), at.links(), at.budget());
  }

  private Vertex end(List<Edge> path) {
    return path.isEmpty() ? root : path.getLast().to;
  }

  private static TooLarge tooManyStates() {
    return new TooLarge(Text.format("it has more than %,d states", MOST_STATES));
  }

  private List<Edge> follow(List<String> titles) {
    var path = new ArrayList<Edge>();
    int before = vertices.size();
    for (var title : titles) {
      Watchdog.at(titles.subList(0, path.size()));
      if (Watchdog.isOverdue() || vertices.size() - before > MOST_STATES) {
        throw new TooLarge(
            Text.format("its first %,d steps have used up the time or the memory", path.size()));
      }
      var edges = end(path).edges();
      path.add(
          edges.stream()
              .filter(it -> PageStates.tight(it.title()).equals(PageStates.tight(title)))
              .findFirst()
              .or(() -> renamed(end(path), title))
              .orElseThrow(() ->
                  new NotEnabled(
                      path.size(), title.strip(), edges.stream().map(Edge::title).toList())));
    }
    Watchdog.at(titles);
    return path;
  }

  /// Returns a step that has the effect of the one that once had this title.
  private Optional<Edge> renamed(Vertex from, String title) {
    var parts = from.parts;
    return parts == null
        ? Optional.empty()
        : Renamed.former(protocol).stream()
            .flatMap(it -> new PageStates<>(it, List.of()).visit(parts).exits().entrySet().stream())
            .filter(it -> PageStates.tight(it.getKey()).equals(PageStates.tight(title)))
            .flatMap(old ->
                from.edges().stream().filter(it -> old.getValue().next().equals(it.to.parts)))
            .findFirst();
  }

  /// Searches breadth-first until it finds a state that satisfies `goal`. Returns the states in the
  /// order in which they were found, each with the step that led to it.
  private SequencedMap<Vertex, @Nullable Edge> reach(
      Vertex start, Predicate<Vertex> goal, Predicate<Edge> allowed) {
    var found = new LinkedHashMap<Vertex, @Nullable Edge>();
    found.put(start, null);
    var queue = new ArrayList<>(List.of(start));
    for (int i = 0; i < queue.size() && !goal.test(start); i++) {
      for (var edge : queue.get(i).edges()) {
        if (allowed.test(edge) && !found.containsKey(edge.to)) {
          found.put(edge.to, edge);
          queue.add(edge.to);
          if (goal.test(edge.to)) {
            return found;
          }
        }
      }
    }
    return found;
  }

  /// Adds a predicate that the page can use as a goal under the given name.
  public void goal(String name, Predicate<S> test) {
    goals.putIfAbsent(name, test);
  }

  /// Returns the titles of a shortest way from a [starting point][#start] to a [#goal], if any.
  public Optional<List<String>> way(List<String> titles, String goal) {
    var path = follow(start(titles));
    var test = requireNonNull(goals.get(goal), goal);
    var found = reach(end(path), it -> it.satisfies(test), it -> true);
    var last = found.lastEntry();
    var way = new ArrayList<String>();
    for (var edge = last.getValue(); edge != null; edge = found.get(edge.from)) {
      way.add(edge.title());
    }
    return last.getKey().satisfies(test) ? Optional.of(way.reversed()) : Optional.empty();
  }

  /// Returns the states found so far, and then, lazily, those nearest to the initial states.
  public Stream<S> sample() {
    var limits = new Limits(open.contains(root) ? 1 : MOST_STATES / 10, MOST_TIME);
    var first =
        Stream.of(new Explorer(1).catching())
            .map(it -> it.explore(scenes.system, List.of(), limits, ExploreProgress.NONE));
    return Stream.concat(
        vertices.values().stream().map(it -> scenes.state(requireNonNull(it.parts))),
        first.flatMap(it -> IntStream.range(0, it.size()).mapToObj(it::state)));
  }

  /// Returns the number of states within the protocol's bound that the starting points reach.
  public int states() {
    return (int)
        open.stream().filter(it -> it.parts != null && !requireNonNull(it.facts).cut()).count();
  }

  /// Returns the graph as JSON for the page.
  ///
  /// @param set the protocol's settings, one `name=value` on each line
  /// @throws TooLarge if the page would be slow to open
  public String json(String model, String set) {
    if (states() > MOST_STATES) {
      throw tooManyStates();
    }
    Predicate<Edge> included = it -> open.contains(it.from) || approaches.contains(it);
    var numbers = new LinkedHashMap<Vertex, Integer>();
    reach(root, it -> false, included).keySet().forEach(it -> numbers.put(it, numbers.size()));
    var json = new PageJson(scenes.nodes, root.scene);
    for (var vertex : numbers.keySet()) {
      var edges = vertex.edges().stream().filter(included).toList();
      var truths = goals.values().stream().map(vertex::satisfies).toList();
      json.state(requireNonNull(vertex.facts).with(truths, edges.size() < vertex.edges.size()));
      edges.forEach(it -> json.step(it.action, requireNonNull(numbers.get(it.to))));
    }
    var graph = json.compactGraph(claims(), goals.keySet());
    if (graph.length() > MOST_TEXT) {
      throw new TooLarge(
          "its states and steps take more than %s MB".formatted(MOST_TEXT / 1_000_000));
    }
    return PageJson.packed(model, set, null, open.contains(root), graph);
  }

  /// Returns the number of states that this graph keeps in memory.
  public int size() {
    return vertices.size();
  }

  /// Returns the exact titles of steps from the initial state.
  ///
  /// @throws NotEnabled if the steps cannot be taken
  public List<String> exact(List<String> titles) {
    return follow(titles).stream().map(Edge::title).toList();
  }

  /// Returns a part of the graph as JSON, without an exploration: the states along a run, as far as
  /// its steps are enabled. A step that leaves these states leads to a last, partial state.
  ///
  /// @param known the number of states at the beginning of the run that are left out
  public String part(String model, String set, List<String> titles, int known) {
    List<Edge> path;
    try {
      path = follow(titles);
    } catch (NotEnabled e) {
      path = follow(titles.subList(0, e.index()));
    }
    var numbers = new LinkedHashMap<Vertex, Integer>();
    Stream.concat(Stream.of(root), path.stream().map(it -> it.to))
        .skip(known)
        .forEach(it -> numbers.putIfAbsent(it, numbers.size()));
    var json = new PageJson(scenes.nodes, root.scene);
    for (var vertex : numbers.keySet()) {
      var edges = vertex.edges();
      var truths = goals.values().stream().map(vertex::satisfies).toList();
      json.state(requireNonNull(vertex.facts).with(truths, false));
      edges.forEach(it -> json.step(it.action, numbers.getOrDefault(it.to, numbers.size())));
    }
    json.state(new Facts(List.of(), List.of(), List.of(), true, false));
    return PageJson.packed(model, set, null, true, json.graph(undecided(), goals.keySet()));
  }

  /// The result of a search, as the page's type `Found`.
  ///
  /// @param properties the properties with the verdicts on liveness, if the search has seen every
  ///   state
  private record Found(
      boolean found,
      List<String> way,
      int states,
      boolean complete,
      boolean bounded,
      @Nullable List<Claim> properties) {}

  /// Searches from the state after some steps for a [#goal], for `PROPERTY holds` or `PROPERTY
  /// fails`, or for any violation if `goal` is empty. Returns the result as JSON.
  public String search(List<String> titles, String goal, Limits limits) {
    var start = end(follow(titles));
    var ahead = new PageStates<>(from(start), scenes.properties);
    Watchdog.at(null); // the explorer has its own
    var search = PageSearch.of(ahead, goals, goal, limits);
    var graph = search.graph();
    if (search.way().isEmpty() && graph.hang().isPresent()) {
      throw graph.hang().get();
    }
    boolean whole = graph.complete() && goal.isEmpty() && start.equals(root);
    var claims = whole && hasLiveness() ? claims(liveness().within(limits).evaluate(graph)) : null;
    Watchdog.at(titles);
    var way = search.way().map(it -> titles(start, PageTrace.follow(ahead, it)));
    int states = graph.expanded() - graph.outside();
    return PageJson.text(
        new Found(
            way.isPresent(),
            way.orElse(List.of()),
            states,
            way.isPresent() || graph.complete(),
            graph.outside() > 0,
            claims));
  }

  /// Returns the check of the liveness properties. The page's searches leave out those of steps.
  private Check<S, E> liveness() {
    return Check.of(protocol).onlyLiveness();
  }

  private boolean hasLiveness() {
    return scenes.properties.stream().anyMatch(it -> it.kind().isLiveness());
  }

  private List<Claim> undecided() {
    return scenes.properties.stream().map(it -> Claim.of(it, null, null)).toList();
  }

  /// Returns the properties, with the verdicts on liveness if the graph is whole.
  private List<Claim> claims() {
    return open.contains(root) && hasLiveness()
        ? claims(liveness().evaluate(explored == null ? explore(root) : explored))
        : undecided();
  }

  private List<Claim> claims(Result<S, E> result) {
    return scenes.properties.stream().map(it -> claim(it, result)).toList();
  }

  private Claim claim(Property<S> property, Result<S, E> result) {
    if (!property.kind().isLiveness() || result.undecided().contains(property.name())) {
      return Claim.of(property, null, null);
    }
    for (var it : result.violations()) {
      if (it.property().equals(property.name())) {
        var titles = titles(root, PageTrace.follow(scenes, it.withCycle()));
        return Claim.of(property, new PageJson.Lasso(titles, it.cycle().size()), "violated");
      }
    }
    return Claim.of(property, null, "holds");
  }

  /// Returns the titles of a trail's steps, after the choice of its initial state if there is one.
  private List<String> titles(Vertex start, List<PageTrace.Stop<N, M, E>> trail) {
    var choices = start.parts == null ? start.edges : List.<Edge>of();
    var first = choices.stream().filter(it -> trail.getFirst().parts.equals(it.to.parts));
    return Stream.concat(first.map(Edge::title), trail.stream().skip(1).map(it -> it.title))
        .toList();
  }
}
