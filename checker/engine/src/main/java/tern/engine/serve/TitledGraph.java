package tern.engine.serve;

import static java.util.Collections.unmodifiableMap;
import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.engine.declare.PropertyLists;
import tern.engine.page.PageJson;
import tern.engine.page.PageJson.Facts;
import tern.engine.page.PageState;
import tern.engine.page.PageState.Action;
import tern.engine.page.PageStates;
import tern.engine.page.PageTrail;
import tern.engine.system.Guard;
import tern.engine.system.Renamed;
import tern.engine.system.SpecBacked;
import tern.engine.text.Text;
import tern.engine.trace.PageStep;
import tern.engine.trace.StateParts;
import tern.engine.trace.StepTitle;
import tern.engine.usercode.Watchdog;
import tern.harness.Property;

/// A protocol's state graph as the browser page describes it, which grows as its steps are asked
/// for. A step is named by its title, in which white space is ignored. Not thread-safe.
final class TitledGraph<S, N, M, E> {
  /// The maximum number of states on a page.
  static final int MAX_STATES = 200_000;

  private final NodeSystem<S, N, M, E> protocol;
  private final PageStates<S, N, M, E> states;
  private final Map<String, PageGoal<S>> goals = new LinkedHashMap<>();

  /// A number for each value of a node, a channel or the budgets. They make up a vertex's key.
  private final Map<Object, Integer> partNumbers = new HashMap<>();

  private final Map<IntBuffer, Vertex> vertices = new HashMap<>();
  private final Map<Action, Action> sharedActions = new HashMap<>();
  private final Vertex root;

  /// A step. Its identity distinguishes it from other steps.
  final class Edge {
    final Vertex from;
    final Action action;
    final Vertex to;

    private Edge(Vertex from, Action action, Vertex to) {
      this.from = from;
      this.action = sharedActions.computeIfAbsent(action, it -> it);
      this.to = to;
    }

    String title() {
      return action.caption().title();
    }
  }

  /// A state, whose steps and facts are computed when they are first needed. A step that violates a
  /// property of steps leads to a vertex of its own, so that each violation is a fact of a vertex.
  final class Vertex {
    /// The state; null for the root of a protocol that has several initial states, and after a step
    /// that throws.
    private final @Nullable StateParts<N, M> parts;

    private final Map<String, String> stepViolations;
    private final PageState shown;
    private final List<Edge> edges = new ArrayList<>();
    private @Nullable Facts facts;

    private Vertex(@Nullable StateParts<N, M> parts, Map<String, String> stepViolations) {
      this.parts = parts;
      this.stepViolations = stepViolations;
      this.shown = parts == null ? PageState.EMPTY : states.describe(parts);
    }

    /// Computes the steps and the facts, unless they are known, and returns the facts.
    private Facts expand() {
      if (facts == null) {
        var visit = states.visit(requireNonNull(parts));
        facts = states.afterStep(visit.facts().withoutThrowingSteps(), stepViolations);
        for (var step : visit.steps()) {
          var to = vertex(step.next(), states.violationsOfStep(parts, step.next()));
          edges.add(new Edge(this, states.action(step, shown, to.shown), to));
        }
        states
            .throwingSteps(parts, visit.facts())
            .forEach((action, sentence) -> {
              var end = new Vertex(/* parts= */ null, Map.of());
              end.facts = Facts.afterThrowing(sentence);
              edges.add(new Edge(this, action, end));
            });
      }
      return facts;
    }

    List<Edge> edges() {
      expand();
      return edges;
    }

    /// Returns the facts with the truth of each goal.
    ///
    /// @param shownEdges the number of this vertex's steps that the page gets
    Facts pageFacts(int shownEdges) {
      boolean partial = shownEdges < edges().size();
      var truths = goals.values().stream().map(this::satisfies).toList();
      return expand().with(truths, partial);
    }

    boolean satisfies(PageGoal<S> goal) {
      return parts != null && goal.test(states.state(parts), this::holds);
    }

    private boolean holds(String property) {
      var names = states.allProperties().stream().map(Property::name).toList();
      return expand().properties().get(names.indexOf(property));
    }

    /// Returns the sentence about the exception, if a step that throws has led here.
    Optional<String> exception() {
      return expand().violated().stream().filter(PageStates::isAboutThrowingStep).findFirst();
    }

    boolean isViolating() {
      return !expand().violated().isEmpty();
    }

    /// Whether this is a state of the protocol, and within its bound.
    boolean isWithinBound() {
      return parts != null && !expand().cut();
    }
  }

  TitledGraph(NodeSystem<S, N, M, E> protocol) {
    if (protocol instanceof SpecBacked<?> spec) {
      spec.treatErrorsAsViolations();
    }
    this.protocol = protocol;
    this.states = new PageStates<>(protocol, PropertyLists.all(protocol, List.of()));
    var starts = states.starts();
    this.root = starts.size() == 1 ? vertex(starts.getFirst(), Map.of()) : choiceOf(starts);
  }

  /// Returns a vertex with a step to each initial state.
  private Vertex choiceOf(List<StateParts<N, M>> starts) {
    var choice = new Vertex(/* parts= */ null, Map.of());
    // Nothing is violated or reached yet, so only the safety properties are true.
    var truths =
        states.allProperties().stream()
            .map(Property::kind)
            .map(it -> !it.isLiveness() && it != Property.Kind.SOMETIMES);
    choice.facts = Facts.beforeStart(truths.toList());
    var sortKeys = new HashMap<StateParts<N, M>, String>();
    var sorted = new ArrayList<>(starts);
    sorted.sort(comparing(it -> sortKeys.computeIfAbsent(it, states::sortKey)));
    for (var start : sorted) {
      var to = vertex(start, Map.of());
      var caption = states.startCaption("Start " + (choice.edges.size() + 1), start);
      var action = choice.shown.to(to.shown, caption, /* consumes= */ false);
      choice.edges.add(new Edge(choice, action, to));
    }
    return choice;
  }

  /// Returns the vertex of a state, which is added if it is new. Its key is an `IntBuffer`, which
  /// is as compact as an array but is compared by its contents.
  private Vertex vertex(StateParts<N, M> parts, Map<String, String> stepViolations) {
    var values = new ArrayList<Object>(parts.nodes());
    values.addAll(parts.links());
    values.add(parts.budgets());
    values.add(stepViolations);
    var key = IntBuffer.allocate(values.size());
    values.forEach(it -> key.put(partNumbers.computeIfAbsent(it, _ -> partNumbers.size())));
    return vertices.computeIfAbsent(key.flip(), _ -> new Vertex(parts, stepViolations));
  }

  NodeSystem<S, N, M, E> protocol() {
    return protocol;
  }

  PageStates<S, N, M, E> states() {
    return states;
  }

  /// Returns the initial state, or a vertex before the initial states if there are several.
  Vertex root() {
    return root;
  }

  /// Returns the goals by name, in the order in which they were added.
  Map<String, PageGoal<S>> goals() {
    return unmodifiableMap(goals);
  }

  void addGoal(String name, PageGoal<S> test) {
    goals.putIfAbsent(name, test);
  }

  /// Returns the number of states in memory.
  int size() {
    return vertices.size();
  }

  Stream<S> knownStates() {
    return vertices.values().stream().map(it -> states.state(requireNonNull(it.parts)));
  }

  /// Returns a writer of the page's JSON, whose first state is the root.
  PageJson newJson() {
    return new PageJson(states.cardHeaders(), root.shown);
  }

  /// Returns the protocol as it continues from `start`.
  NodeSystem<S, N, M, E> systemFrom(Vertex start) {
    var parts = start.parts;
    return parts == null || start.equals(root)
        ? states.system()
        : Guard.from(protocol, parts.nodes(), parts.links(), parts.budgets());
  }

  /// Returns the vertex at which a path from the root ends.
  Vertex endOf(List<Edge> path) {
    return path.isEmpty() ? root : path.getLast().to;
  }

  /// Returns the steps from the root that have these titles. A [Watchdog] that supervises the call
  /// learns of each step, so that it can say where the protocol hangs.
  ///
  /// @throws StepNotEnabledException if the steps cannot be taken
  List<Edge> follow(List<String> titles) {
    var path = new ArrayList<Edge>();
    int sizeBefore = size();
    for (var title : titles) {
      Watchdog.at(titles.subList(0, path.size()));
      if (Watchdog.isOverdue() || size() - sizeBefore > MAX_STATES) {
        throw new TooLargeForPageException(
            Text.format("its first %,d steps have used up the time or the memory", path.size()));
      }
      var from = endOf(path);
      var edge =
          titled(from, title)
              .or(() -> titledInDiagrams(from, title))
              .or(() -> formerlyTitled(from, title));
      if (edge.isEmpty()) {
        throw new StepNotEnabledException(path.size(), title.strip(), titlesOf(from.edges()));
      }
      path.add(edge.get());
    }
    Watchdog.at(titles);
    return path;
  }

  private Optional<Edge> titled(Vertex from, String title) {
    return from.edges().stream().filter(it -> StepTitle.areSame(it.title(), title)).findFirst();
  }

  private Optional<Edge> titledInDiagrams(Vertex from, String title) {
    var parts = from.parts;
    if (parts == null) {
      return Optional.empty();
    }
    return states.visit(parts).steps().stream()
        .filter(step -> step.hasTitleInDiagrams(title))
        .findFirst()
        .flatMap(step -> titled(from, step.title().text()));
  }

  /// Returns the number of steps that share an edge's name, if `title` does not say which it means.
  int meanings(Edge edge, String title) {
    if (StepTitle.isNumbered(title)) {
      return 1;
    }
    int count = 1;
    while (titled(edge.from, new StepTitle(edge.title(), count + 1).text()).isPresent()) {
      count++;
    }
    return count;
  }

  /// Returns a step that has the effect of the one that had this title before it was [Renamed].
  private Optional<Edge> formerlyTitled(Vertex from, String title) {
    var parts = from.parts;
    if (parts == null) {
      return Optional.empty();
    }
    return Renamed.former(protocol)
        .flatMap(it -> new PageStates<>(it, List.of()).visit(parts).steps().stream())
        .filter(it -> StepTitle.areSame(it.title().text(), title))
        .map(PageStep::next)
        .flatMap(next -> from.edges().stream().filter(it -> next.equals(it.to.parts)))
        .findFirst();
  }

  List<String> titlesOf(List<Edge> edges) {
    return edges.stream().map(Edge::title).toList();
  }

  /// Returns the titles of a trail from `start`, after the choice of its initial state if `start`
  /// has one.
  List<String> titlesFrom(Vertex start, PageTrail<N, M, E> trail) {
    var titles = new ArrayList<String>();
    if (start.parts == null) {
      start.edges.stream()
          .filter(it -> trail.start().equals(it.to.parts))
          .forEach(it -> titles.add(it.title()));
    }
    trail.steps().forEach(it -> titles.add(it.title()));
    return titles;
  }
}
