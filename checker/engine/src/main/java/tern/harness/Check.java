package tern.harness;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Guard;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.StateGraph.Caught;
import tern.checker.engine.Step;
import tern.checker.engine.liveness.Lasso;
import tern.harness.Property.Kind;

/// Model-checks a protocol: explores every reachable state and checks safety and liveness
/// properties.
///
/// ```java
/// Check.of(new TwoPhaseCommit(3), always("Consistent", State::isConsistent)).run().requireHolds();
/// ```
///
/// @param <S> a state
/// @param <E> an event
public final class Check<S, E> {
  private final Explored<S, ?, ?, E> protocol;
  private final List<Property<S>> properties;
  private Limits limits =
      new Limits(10_000_000, Duration.ofMinutes(10), Runtime.getRuntime().maxMemory());
  private Paper paper = Paper.PLAIN;

  /// A protocol with the questions to evaluate on it. This record hides the types of nodes and
  /// messages, so that `Check` needs no type parameters for them.
  private record Explored<S, N, M, E>(
      NodeSystem<S, N, M, E> system, List<Question<S, N>> questions) {
    StateGraph<S, E> explore(Limits limits) {
      int threads = Runtime.getRuntime().availableProcessors();
      return new Explorer(threads)
          .catching()
          .explore(Guard.of(system), questions, limits, ExploreProgress.NONE);
    }

    Explored<S, N, M, E> withoutQuestions() {
      return new Explored<>(system, List.of());
    }

    String text(Path<S, E> path, List<Step<S, E>> cycle, int repeated, Paper paper) {
      var walk = Walk.along(system, path);
      cycle.forEach(walk::take);
      return walk.diagram(repeated, paper);
    }
  }

  private Check(Explored<S, ?, ?, E> protocol, List<Property<S>> properties) {
    this.protocol = protocol;
    this.properties = List.copyOf(properties);
  }

  /// Creates a check of a [StateMachine] or a [NodeSystem]. It covers the properties that the
  /// protocol declares through [Promises], followed by `properties`.
  ///
  /// @throws InvalidProtocolException if two properties have one name, or if a short trial run
  ///   shows that the protocol breaks the rules of [NodeSystem]
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Check<S, E> of(
      NodeSystem<S, N, M, E> protocol, Property<S>... properties) {
    return of(protocol, List.of(), properties);
  }

  /// Creates a check of both `properties` and `questions`. The report lists the properties first.
  ///
  /// A [Property] is evaluated on every global state. A [Question] can be faster, because it may
  /// depend on only one node's value, or on a view derived from that value. It is then evaluated
  /// once for each distinct value or view.
  ///
  /// A question of kind `REACH` is violated if no state satisfies it, like a `sometimes` property.
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Check<S, E> of(
      NodeSystem<S, N, M, E> protocol, List<Question<S, N>> questions, Property<S>... properties) {
    Purity.require(protocol);
    var all = all(protocol, List.of(properties));
    Guard.requireDistinct(
        Stream.concat(all.stream().map(Property::name), questions.stream().map(Question::name))
            .toList());
    var ofStates =
        all.stream().filter(it -> it.kind() != Kind.EVENTUALLY).map(Check::<S, N>question);
    return new Check<>(
        new Explored<>(protocol, Stream.concat(ofStates, questions.stream()).toList()), all);
  }

  /// Converts an `always` or `sometimes` property to a question about whole states.
  static <S, N> Question<S, N> question(Property<S> property) {
    var kind = property.kind() == Kind.ALWAYS ? Question.Kind.INVARIANT : Question.Kind.REACH;
    return Question.ofState(property.name(), kind, property.test());
  }

  @SuppressWarnings("unchecked") // a protocol declares properties of its own state type
  static <S> List<Property<S>> all(NodeSystem<S, ?, ?, ?> protocol, List<Property<S>> others) {
    var declared =
        protocol instanceof Promises<?> promises
            ? ((Promises<S>) promises).properties()
            : List.<Property<S>>of();
    if (declared == null || declared.stream().anyMatch(Objects::isNull)) {
      throw new InvalidProtocolException(
          Guard.name(protocol) + " returns null from properties()", "");
    }
    return all(declared, others);
  }

  /// Joins two lists of properties, and requires that their names differ. A property that is in
  /// both lists counts once.
  static <S> List<Property<S>> all(List<Property<S>> first, List<Property<S>> more) {
    var all =
        Stream.concat(first.stream(), more.stream().filter(it -> !first.contains(it))).toList();
    Guard.requireDistinct(all.stream().map(Property::name).toList());
    return all;
  }

  /// Sets the limits of the search (default: ten million states, ten minutes and the JVM's heap).
  public Check<S, E> within(Limits limits) {
    this.limits = limits;
    return this;
  }

  /// Sets the width and colour of diagrams (default: 100 columns, no colour).
  public Check<S, E> on(Paper paper) {
    this.paper = paper;
    return this;
  }

  /// Explores the protocol and returns the violations. An exception or error from a step or a
  /// property is a violation too. If a limit is reached after a violation was found, the result's
  /// graph is incomplete, and the result lists the properties that are
  /// [undecided][Result#undecided].
  ///
  /// @throws UnboundedException if a limit is reached before any violation is found
  /// @throws InvalidProtocolException if the protocol breaks the rules of [NodeSystem], or a
  ///   property changes a state
  /// @throws tern.checker.engine.ExplorationException if [NodeSystem#state] throws
  public Result<S, E> run() {
    return requireEnded(evaluate(protocol.explore(limits)));
  }

  /// Returns `result`, or throws an [UnboundedException] if its search has reached a limit without
  /// finding a violation.
  ///
  /// Internal: this method may change with any release.
  public Result<S, E> requireEnded(Result<S, E> result) {
    if (!result.graph().complete() && result.violations().isEmpty()) {
      throw new UnboundedException(result.graph().expanded(), limits);
    }
    return result;
  }

  /// Returns a check of only the `eventually` properties.
  ///
  /// Internal: this method may change with any release.
  public Check<S, E> onlyLiveness() {
    var wanted = properties.stream().filter(it -> it.kind() == Kind.EVENTUALLY).toList();
    return new Check<>(protocol.withoutQuestions(), wanted);
  }

  /// Builds the result from a graph that the caller has already explored. The graph's list of
  /// questions must begin with this check's `always` and `sometimes` properties, in the same order.
  ///
  /// Internal: this method may change with any release.
  public Result<S, E> evaluate(StateGraph<S, E> graph) {
    var eventually = new Eventually<>(protocol.system(), properties, graph);
    var caught = Stream.concat(graph.caught().stream(), eventually.caught().stream()).toList();
    var violations = new ArrayList<Violation<S, E>>();
    graph.failures().forEach((name, state) -> violations.add(failure(graph, name, state)));
    caught.forEach(it -> violations.add(exception(graph, it, violations)));
    var verdicts = new Verdicts(graph, caught, violations);
    int question = 0;
    for (var property : properties) {
      if (property.kind() == Kind.EVENTUALLY) {
        var name = property.name();
        var violation = eventually.lasso(name).map(lasso -> violation(name, lasso));
        verdicts.add(name, violation, !eventually.isFalseAtFailure(name));
      } else {
        verdicts.add(question++);
      }
    }
    int checked = properties.size() + graph.questions().size() - question;
    while (question < graph.questions().size()) {
      verdicts.add(question++);
    }
    return new Result<>(graph, checked, violations, verdicts.undecided, eventually.fairness());
  }

  /// Sorts properties into those that are violated, those that hold, and those that are undecided.
  private final class Verdicts {
    private final StateGraph<S, E> graph;
    private final Set<String> threw;
    private final List<Violation<S, E>> violations;
    private final List<String> undecided = new ArrayList<>();

    Verdicts(StateGraph<S, E> graph, List<Caught> caught, List<Violation<S, E>> violations) {
      this.graph = graph;
      this.threw = caught.stream().map(it -> it.thrown().property()).collect(toSet());
      this.violations = violations;
    }

    /// Whether the property was evaluated in every reachable state. A step that throws leaves its
    /// successors unknown.
    private boolean isExhaustive(String property) {
      return graph.complete() && !threw.contains("") && !threw.contains(property);
    }

    void add(String property, Optional<Violation<S, E>> violation, boolean decidable) {
      violation.ifPresent(violations::add);
      if (violation.isEmpty() && !(decidable && isExhaustive(property))) {
        undecided.add(property);
      }
    }

    /// Adds the verdict of the graph's question with the given index.
    void add(int question) {
      var verdict = graph.verdicts().get(question);
      var name = verdict.name();
      if (verdict.kind() != Question.Kind.REACH) {
        add(name, graph.witness(question).map(path -> violation(name, path)), true);
      } else if (!verdict.holds()) {
        add(
            name,
            isExhaustive(name) ? Optional.of(unreached(graph, name)) : Optional.empty(),
            true);
      }
    }
  }

  /// Returns the violation for an exception. Its name includes the place in the code only if one of
  /// the `earlier` violations has the plain name, as in [Fuzz].
  private Violation<S, E> exception(
      StateGraph<S, E> graph, Caught caught, List<Violation<S, E>> earlier) {
    var thrown = caught.thrown();
    var path = graph.path(caught.state());
    var what =
        "✗ %s throws after %s: %s"
            .formatted(
                thrown.property().isEmpty() ? "the protocol" : thrown.property(),
                steps(path.length()),
                thrown.description());
    boolean taken = earlier.stream().anyMatch(it -> it.property().equals(thrown.name()));
    return violation(taken ? thrown.key() : thrown.name(), what, path, List.of(), NONE_REPEATED);
  }

  private Violation<S, E> failure(StateGraph<S, E> graph, String name, int state) {
    return violation(name, "✗ " + name, graph.path(state), List.of(), NONE_REPEATED);
  }

  private static final int NONE_REPEATED = -1;

  private Violation<S, E> violation(String name, Path<S, E> path) {
    var what = "✗ %s does not hold after %s".formatted(name, steps(path.length()));
    return violation(name, what, path, List.of(), NONE_REPEATED);
  }

  private Violation<S, E> unreached(StateGraph<S, E> graph, String name) {
    var what =
        Plain.of("✗ %s is not reachable: %,d states, complete".formatted(name, graph.size()));
    var nowhere = new Path<S, E>(graph.state(StateGraph.INITIAL), List.of());
    return new Violation<>(name, what, nowhere, List.of(), what + "\n");
  }

  private Violation<S, E> violation(String name, Lasso<S, E> lasso) {
    var cycle = lasso.cycle();
    var what =
        "✗ %s does not hold: %s it stays false forever"
            .formatted(
                name, cycle.isEmpty() ? "at the end" : "in a loop of " + steps(cycle.size()));
    return violation(name, what, lasso.stem(), cycle, cycle.size());
  }

  private Violation<S, E> violation(
      String name, String what, Path<S, E> path, List<Step<S, E>> cycle, int repeated) {
    var text = protocol.text(path, cycle, repeated, paper) + Plain.of(what) + "\n";
    return new Violation<>(name, Plain.of(what), path, cycle, text);
  }

  static String steps(int count) {
    return "%,d step%s".formatted(count, count == 1 ? "" : "s");
  }
}
