package tern.harness;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Guard;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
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
    return Verdicts.of(protocol.system(), properties, graph, paper);
  }

  static String steps(int count) {
    return "%,d step%s".formatted(count, count == 1 ? "" : "s");
  }
}
