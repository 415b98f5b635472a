package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Step;
import tern.checker.engine.liveness.Demands;
import tern.checker.engine.liveness.Lasso;
import tern.checker.engine.liveness.Liveness;
import tern.checker.engine.liveness.Task;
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
      return new Explorer(threads).explore(system, questions, limits, ExploreProgress.NONE);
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
  /// @throws IllegalArgumentException if the protocol has no initial state, or if a short trial run
  ///   shows that it is not pure or compares its values by identity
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
    var all = new ArrayList<Property<S>>();
    if (protocol instanceof Promises<?> promises) {
      all.addAll(((Promises<S>) promises).properties());
    }
    all.addAll(others);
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

  /// Explores the protocol and returns the violations. If a limit is reached after a violation was
  /// found, the result's graph is incomplete, and `sometimes` and `eventually` properties are not
  /// checked.
  ///
  /// @throws UnboundedException if a limit is reached before any violation is found
  /// @throws tern.checker.engine.ExplorationException if the protocol's own code throws
  public Result<S, E> run() {
    return evaluate(protocol.explore(limits));
  }

  /// Builds the result from a graph that the caller has already explored. The graph's list of
  /// questions must begin with this check's `always` and `sometimes` properties, in the same order.
  ///
  /// Internal: this method may change with any release.
  public Result<S, E> evaluate(StateGraph<S, E> graph) {
    var violations = new ArrayList<Violation<S, E>>();
    graph.failures().forEach((name, state) -> violations.add(failure(graph, name, state)));
    int question = 0;
    var eventually = graph.complete() ? eventually(graph) : Optional.<Liveness<S, E>>empty();
    for (var property : properties) {
      if (property.kind() == Kind.EVENTUALLY) {
        eventually
            .flatMap(liveness -> lasso(liveness, property.name()))
            .ifPresent(lasso -> violations.add(violation(property.name(), lasso)));
      } else {
        violation(graph, question++).ifPresent(violations::add);
      }
    }
    int checked = properties.size() + graph.questions().size() - question;
    while (question < graph.questions().size()) {
      violation(graph, question++).ifPresent(violations::add);
    }
    if (!graph.complete() && violations.isEmpty()) {
      throw new UnboundedException(graph.expanded(), limits);
    }
    return new Result<>(graph, checked, violations);
  }

  private Violation<S, E> failure(StateGraph<S, E> graph, String name, int state) {
    return violation(name, "✗ " + name, graph.path(state), List.of(), NONE_REPEATED);
  }

  private static final int NONE_REPEATED = -1;

  /// Returns the violation of one property, if there is one. `question` is the property's index
  /// among the graph's questions. A `sometimes` property that no state satisfies counts as violated
  /// only if the graph is complete.
  private Optional<Violation<S, E>> violation(StateGraph<S, E> graph, int question) {
    var verdict = graph.verdicts().get(question);
    var name = verdict.name();
    if (verdict.kind() != Question.Kind.REACH) {
      return graph
          .witness(question)
          .map(path -> {
            var what = "✗ %s does not hold after %s".formatted(name, steps(path.length()));
            return violation(name, what, path, List.of(), NONE_REPEATED);
          });
    }
    if (verdict.holds() || !graph.complete()) {
      return Optional.empty();
    }
    var what = "✗ %s is not reachable: %,d states, complete".formatted(name, graph.size());
    var nowhere = new Path<S, E>(graph.state(StateGraph.INITIAL), List.of());
    return Optional.of(new Violation<>(name, what, nowhere, List.of(), what + "\n"));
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
    var text = protocol.text(path, cycle, repeated, paper) + what + "\n";
    return new Violation<>(name, what, path, cycle, text);
  }

  static String steps(int count) {
    return "%,d step%s".formatted(count, count == 1 ? "" : "s");
  }

  private Optional<Liveness<S, E>> eventually(StateGraph<S, E> graph) {
    var wanted = properties.stream().filter(it -> it.kind() == Kind.EVENTUALLY).toList();
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    var demands =
        new Demands<S, E>(
            wanted.stream().map(Property::name).toList(),
            state ->
                wanted.stream()
                    .filter(property -> !property.test().test(state))
                    .map(property -> new Task(property.name(), property.name()))
                    .toList(),
            this::source);
    return Liveness.check(graph, demands, _ -> true);
  }

  /// Returns the weak fairness condition that an event belongs to. Each action has its own.
  private @Nullable Object source(E event) {
    return protocol.system().action(event);
  }

  private static <S, E> Optional<Lasso<S, E>> lasso(Liveness<S, E> liveness, String property) {
    return liveness.ends().stream()
        .filter(ends -> ends.property().equals(property))
        .flatMap(ends -> ends.lasso().stream())
        .findFirst();
  }
}
