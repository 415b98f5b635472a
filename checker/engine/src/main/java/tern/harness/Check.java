package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.EarlyStop;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Guard;
import tern.checker.engine.Internal;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.PropertyGuard;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.usercode.Watchdog;
import tern.harness.IgnoredDeclarations.Assumption;
import tern.harness.LimitAdvice.Caller;

/// Model-checks a protocol: explores every reachable state and checks safety and liveness
/// properties.
///
/// ```java
/// Check.of(new LockServer(3))
///     .always("Exclusive", state -> state.holders().size() <= 1)
///     .leadsTo("Served", state -> state.waits(1), state -> state.holds(1))
///     .fair(Fairness.weak(Release.class), Fairness.strong(Grant.class).each())
///     .noDeadlock()
///     .requireHolds();
/// ```
///
/// @param <S> a state
/// @param <E> an event
public final class Check<S, E> {
  private static final int DEFAULT_MAX_STATES = 10_000_000;
  private static final Duration DEFAULT_MAX_TIME = Duration.ofMinutes(10);

  private final Protocol<S, ?, E> protocol;
  private final List<Predicate<S>> bounds = new ArrayList<>();
  private List<Property<S>> properties = List.of();

  /// The fairness that was given to [#fair], or null if the protocol's own applies.
  private @Nullable List<Fairness<?>> fairness;

  private boolean symmetric;

  /// The function that was given to [#symmetry(UnaryOperator)], or null if the protocol's own
  /// symmetry applies.
  private @Nullable UnaryOperator<S> representative;

  private boolean dropsStale;
  private int threads = Runtime.getRuntime().availableProcessors();
  private Limits limits =
      new Limits(DEFAULT_MAX_STATES, DEFAULT_MAX_TIME, Runtime.getRuntime().maxMemory());
  private EarlyStop earlyStop = EarlyStop.NEVER;
  private Paper paper = Paper.PLAIN;

  /// The source of warnings about changes to the protocol since its trial run.
  private Supplier<List<String>> purityWarnings = List::of;

  /// A protocol with the questions to evaluate on it. This record hides the type of nodes, so that
  /// `Check` needs no type parameter for it.
  private record Protocol<S, N, E>(NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions) {
    Protocol<S, N, E> withoutQuestions() {
      return new Protocol<>(system, List.of());
    }
  }

  private Check(Protocol<S, ?, E> protocol) {
    this.protocol = protocol;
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
    return new Check<S, E>(new Protocol<>(protocol, List.copyOf(questions)))
        .withPurityWarnings(PurityCheck.require(protocol))
        .check(all(protocol, List.of(properties)));
  }

  /// Returns the questions through which a search evaluates those of `properties` that are not
  /// about liveness, in their order.
  @Internal
  public static <S, N> List<Question<S, N>> questions(List<Property<S>> properties) {
    return PropertyLists.questions(properties);
  }

  /// Returns the properties that a protocol declares, followed by `others`.
  ///
  /// @throws InvalidProtocolException if two properties have one name
  @Internal
  public static <S> List<Property<S>> all(
      NodeSystem<S, ?, ?, ?> protocol, List<Property<S>> others) {
    return PropertyLists.union(PropertyLists.declaredBy(protocol), others);
  }

  /// Adds properties to check.
  ///
  /// @throws InvalidProtocolException if two properties have one name
  public Check<S, E> check(List<Property<S>> more) {
    var all = PropertyLists.union(properties, more);
    var others = protocol.questions().stream().map(Question::name);
    PropertyGuard.requireDistinct(Stream.concat(all.stream().map(Property::name), others).toList());
    properties = all;
    return this;
  }

  /// Adds properties to check.
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public final Check<S, E> check(Property<S>... more) {
    return check(List.of(more));
  }

  /// Adds an [invariant][Property#always].
  public Check<S, E> always(String name, Predicate<S> test) {
    return check(Property.always(name, test));
  }

  /// Adds a [property of steps][Property#everyStep].
  public Check<S, E> everyStep(String name, BiPredicate<S, S> test) {
    return check(Property.everyStep(name, test));
  }

  /// Adds a [reachability property][Property#sometimes].
  public Check<S, E> sometimes(String name, Predicate<S> test) {
    return check(Property.sometimes(name, test));
  }

  /// Adds the property that `test` is true [again and again][Property#eventually].
  public Check<S, E> eventually(String name, Predicate<S> test) {
    return check(Property.eventually(name, test));
  }

  /// Adds the property that `test` is true [at least once][Property#inevitably] in every behaviour.
  public Check<S, E> inevitably(String name, Predicate<S> test) {
    return check(Property.inevitably(name, test));
  }

  /// Adds the property that `test` [becomes true and stays true][Property#eventuallyAlways].
  public Check<S, E> eventuallyAlways(String name, Predicate<S> test) {
    return check(Property.eventuallyAlways(name, test));
  }

  /// Adds the property that whenever `premise` is true, `goal` is true then or later.
  public Check<S, E> leadsTo(String name, Predicate<S> premise, Predicate<S> goal) {
    return check(Property.leadsTo(name, premise, goal));
  }

  /// Adds a leads-to property for each of `values`, named like `Served(1)`.
  public <T> Check<S, E> leadsTo(
      String name, Collection<T> values, BiPredicate<S, T> premise, BiPredicate<S, T> goal) {
    return check(Property.leadsTo(name, values, premise, goal));
  }

  /// Adds the property that every reachable state has a step; see [Property#noDeadlock()].
  public Check<S, E> noDeadlock() {
    return check(Property.<S>noDeadlock());
  }

  /// Adds the property that every reachable state has a step, or satisfies `isFinal`.
  public Check<S, E> noDeadlock(Predicate<S> isFinal) {
    return check(Property.noDeadlock(isFinal));
  }

  /// Declares fairness for the liveness properties. Several calls add up. No other step is then
  /// fair, whatever the protocol [declares][Assumes#fairness] (default: the protocol's declaration,
  /// or else [Fairness#byDefault]).
  public Check<S, E> fair(Fairness<?>... more) {
    var all = new ArrayList<Fairness<?>>(fairness == null ? List.of() : fairness);
    all.addAll(List.of(more));
    fairness = all;
    return this;
  }

  /// Confines the search to the states that satisfy `within`, in addition to the protocol's own
  /// bounds. As with TLC's `CONSTRAINT`, a state outside the bound is checked, but not explored
  /// further. It is neither a deadlock nor the end of a behaviour.
  public Check<S, E> bound(Predicate<S> within) {
    bounds.add(Objects.requireNonNull(within, "within"));
    return this;
  }

  /// Explores only one state out of each set of equivalent states. The protocol declares which are
  /// equivalent, through [Symmetric] or [Actors#addSymmetric]. Counterexamples consist of the
  /// protocol's real steps, but the result's graph has the representatives.
  ///
  /// The run throws an [InvalidProtocolException] if it finds that the symmetry does not hold. It
  /// does not check liveness properties, but warns of them and lists them as
  /// [undecided][Result#undecided].
  public Check<S, E> symmetry() {
    symmetric = true;
    return this;
  }

  /// Like [#symmetry()], with a function that does the job of [Symmetric#representative].
  public Check<S, E> symmetry(UnaryOperator<S> representative) {
    this.representative = Objects.requireNonNull(representative, "representative");
    return symmetry();
  }

  /// Drops the messages that no actor will react to again, which can save most states of an
  /// [ActorSystem]. Tern infers which messages these are, checks each drop, and repeats the search
  /// if one was wrong. The limits on time and memory cover all these rounds. The check may call a
  /// handler with a state and a message that never meet; an exception is then no violation. If a
  /// call outlasts the time limit, a search that keeps all messages gets up to five more seconds.
  ///
  /// The search reaches the same states of actors and history variables as without the reduction.
  /// The result's graph lacks the stale messages. A counterexample has them, but may not be
  /// shortest. Deadlock and liveness are not checked: the run warns of such properties, and lists
  /// them as [undecided][Result#undecided].
  ///
  /// Equal values may differ, for example in the order of a `LinkedHashSet`. On an ordered or
  /// persistent network, the search may then begin again and keep all messages.
  ///
  /// The run throws an [InvalidProtocolException] in these cases:
  ///
  /// - the protocol is no `ActorSystem`, or the check has a [Question] or a function for symmetry;
  /// - a property or a bound reads the network, or the budget `losses` or `duplicates`;
  /// - a [property of steps][#everyStep] does not allow a step that changes no actor.
  public Check<S, E> dropStaleMessages() {
    dropsStale = true;
    return this;
  }

  /// Returns the protocol under the chosen reductions.
  @Internal
  public NodeSystem<S, ?, ?, E> reduced() {
    if (!dropsStale) {
      return reduction().searched(bounds);
    }
    var stale = staleReduction();
    if (symmetric) {
      return stale.searched(reduction().searched(bounds));
    }
    return stale.searched(Guard.within(protocol.system(), bounds));
  }

  /// Returns the questions through which a search evaluates the [#decidable] properties.
  @Internal
  public <N> List<Question<S, N>> reducedQuestions() {
    return PropertyLists.questions(
        dropsStale ? staleReduction().searched(decidable()) : decidable());
  }

  /// Returns the properties that a search can decide under the chosen reductions.
  @Internal
  public List<Property<S>> decidable() {
    if (dropsStale) {
      return properties.stream().filter(StaleReduction::decides).toList();
    }
    return symmetric ? PropertyLists.withoutLiveness(properties) : properties;
  }

  private StaleReduction<S, E> staleReduction() {
    Mistakes.require(
        protocol.questions().isEmpty(),
        "a search that drops stale messages cannot check a Question",
        "use a Property");
    boolean hasFunction = representative != null || protocol.system() instanceof Symmetric;
    var reduction = new StaleReduction<>(protocol.system());
    Mistakes.require(
        !(symmetric && hasFunction),
        "a search that drops stale messages cannot use a function for symmetry",
        "declare the interchangeable actors with addSymmetric");
    return reduction;
  }

  private SymmetryReduction<S, E> reduction() {
    if (!protocol.questions().isEmpty()) {
      throw new InvalidProtocolException(
          "symmetry reduction cannot check a Question", "use a Property");
    }
    var allBounds = Stream.concat(Bounded.of(protocol.system()).stream(), bounds.stream()).toList();
    return new SymmetryReduction<>(
        protocol.system(), representative, PropertyLists.withoutLiveness(properties), allBounds);
  }

  /// Sets the number of states at which the search gives up (default: ten million).
  public Check<S, E> maxStates(int states) {
    return within(new Limits(states, limits.time(), limits.heap()));
  }

  /// Sets the time after which the search gives up (default: ten minutes). If a step or a property
  /// still loops or blocks then, the run throws, or warns if it has found a violation.
  public Check<S, E> maxTime(Duration time) {
    return within(new Limits(limits.states(), time, limits.heap()));
  }

  /// Sets the depth at which the search gives up (default: none). As in the result, the depth
  /// counts states, so the search checks those within `depth - 1` steps of an initial state.
  public Check<S, E> maxDepth(int depth) {
    earlyStop = new EarlyStop(depth, earlyStop.afterViolation());
    return this;
  }

  /// Stops the search at the first violation. The other properties may then be
  /// [undecided][Result#undecided].
  public Check<S, E> untilFirst() {
    earlyStop = new EarlyStop(earlyStop.depth(), /* afterViolation= */ 0);
    return this;
  }

  /// Sets the number of threads of the search (default: the number of processors).
  public Check<S, E> threads(int threads) {
    if (threads < 1) {
      throw new IllegalArgumentException("threads must be at least 1: " + threads);
    }
    this.threads = threads;
    return this;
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
    return runUntil(earlyStop);
  }

  private Result<S, E> runUntil(EarlyStop stop) {
    var watchdog = new Watchdog(limits.time());
    var result = buildResult(explore(protocol, stop), watchdog);
    return requireEnded(
        result, LimitAdviser.advise(this, result, Caller.TEST, List.of()), Caller.TEST);
  }

  private <N> StateGraph<S, E> explore(Protocol<S, N, E> searched, EarlyStop stop) {
    var bounded = Guard.within(searched.system(), bounds);
    new Watchdog(limits.time()).run(() -> PurityCheck.requireStartWithinBound(bounded));
    return symmetric || dropsStale
        ? search(reduced(), List.of(), stop)
        : search(bounded, searched.questions(), stop);
  }

  /// Searches a system, and evaluates the properties followed by `questions`.
  private <N> StateGraph<S, E> search(
      NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions, EarlyStop stop) {
    var all = new ArrayList<>(this.<N>reducedQuestions());
    all.addAll(questions);
    return new Explorer(threads)
        .catching()
        .stopping(stop)
        .explore(system, all, limits, ExploreProgress.NONE);
  }

  /// Explores the protocol, and returns the result if every property holds. Intended for tests.
  /// After a violation, the search stops as soon as every property is violated, or it has checked
  /// 100,000 states in all.
  ///
  /// @throws AssertionError with a diagram of each violation, or if there is no property to check
  public Result<S, E> requireHolds() {
    int states = Math.min(earlyStop.afterViolation(), EarlyStop.SMALL_SEARCH);
    boolean whenAllViolated = PropertyLists.liveness(properties).isEmpty();
    return runUntil(new EarlyStop(earlyStop.depth(), states, whenAllViolated)).requireHolds();
  }

  /// Returns `result`, or throws an [UnboundedException] if its search has reached a limit without
  /// finding a violation.
  @Internal
  public Result<S, E> requireEnded(
      Result<S, E> result, Optional<LimitAdvice> advice, Caller caller) {
    if (!result.graph().complete() && result.violations().isEmpty()) {
      throw new UnboundedException(result.graph(), limits, advice, caller);
    }
    return result;
  }

  LimitAdviser.Search<S> asSearch() {
    var system = protocol.system();
    return new LimitAdviser.Search<>(
        system, Guard.within(system, bounds), properties, limits, symmetric, dropsStale);
  }

  /// Returns a check of only the liveness properties, with the protocol's own assumptions.
  @Internal
  public Check<S, E> onlyLiveness() {
    return new Check<>(protocol.withoutQuestions())
        .withPurityWarnings(purityWarnings)
        .check(PropertyLists.liveness(properties));
  }

  /// Returns the source of warnings about changes to the protocol since this check was created.
  @Internal
  public Supplier<List<String>> purityWarnings() {
    return purityWarnings;
  }

  /// Replaces the source of [warnings][#purityWarnings], for example with that of an earlier check.
  @Internal
  public Check<S, E> withPurityWarnings(Supplier<List<String>> warnings) {
    this.purityWarnings = warnings;
    return this;
  }

  /// Removes the liveness properties.
  @Internal
  public Check<S, E> withoutLiveness() {
    properties = PropertyLists.withoutLiveness(properties);
    return this;
  }

  /// Builds the result from a graph that the caller has already explored. The graph's list of
  /// questions must begin with the [#reducedQuestions] of this check.
  @Internal
  public Result<S, E> evaluate(StateGraph<S, E> graph) {
    return buildResult(graph, new Watchdog(limits.time()));
  }

  private Result<S, E> buildResult(StateGraph<S, E> graph, Watchdog watchdog) {
    var system = protocol.system();
    var fair = new FairSteps<>(system, fairness == null ? FairSteps.declaredBy(system) : fairness);
    var builder = new ResultBuilder<>(system, symmetric ? reduction() : null, graph, paper);
    return builder.build(
        decidable(),
        omitted(),
        fair,
        watchdog,
        new ResultBuilder.OtherWarnings(
            () -> IgnoredDeclarations.warnings(system, properties, missingAssumptions()),
            purityWarnings));
  }

  private ResultBuilder.Omitted omitted() {
    var others = new ArrayList<>(properties);
    others.removeAll(decidable());
    return new ResultBuilder.Omitted(
        PropertyLists.names(others),
        dropsStale
            ? "deadlock and liveness are not checked when stale messages are dropped"
            : "liveness is not checked under symmetry reduction");
  }

  /// Returns the kinds of assumption of which this check was given none.
  private Set<Assumption> missingAssumptions() {
    var missing = EnumSet.noneOf(Assumption.class);
    if (fairness == null) {
      missing.add(Assumption.FAIRNESS);
    }
    if (bounds.isEmpty()) {
      missing.add(Assumption.BOUND);
    }
    return missing;
  }
}
