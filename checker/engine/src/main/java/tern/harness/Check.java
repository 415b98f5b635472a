package tern.harness;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.Internal;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.EarlyStop;
import tern.engine.explore.Limits;
import tern.engine.run.CheckListener;
import tern.engine.run.CheckPlan;
import tern.engine.run.CheckRun;
import tern.engine.run.LimitAdvice.Caller;
import tern.engine.run.SearchSpace;
import tern.engine.run.Trial;
import tern.engine.system.Question;
import tern.engine.verdict.Skips;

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
  /// The limits of a search unless they are set. A protocol may have infinitely many states.
  @Internal
  public static final Limits DEFAULT_LIMITS =
      new Limits(10_000_000, Duration.ofMinutes(10), Runtime.getRuntime().maxMemory());

  private CheckPlan<S, E> plan;

  @Internal
  public Check(CheckPlan<S, E> plan) {
    this.plan = plan;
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
  @Internal
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Check<S, E> of(
      NodeSystem<S, N, M, E> protocol, List<Question<S, N>> questions, Property<S>... properties) {
    return Trial.of(protocol).check(questions).check(List.of(properties));
  }

  /// Adds properties to check.
  ///
  /// @throws InvalidProtocolException if two properties have one name
  public Check<S, E> check(List<Property<S>> more) {
    plan = plan.adding(more);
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
    plan = plan.assuming(List.of(more));
    return this;
  }

  /// Confines the search to the states that satisfy `within`, in addition to the protocol's own
  /// bounds. As with TLC's `CONSTRAINT`, a state outside the bound is checked, but not explored
  /// further. It is neither a deadlock nor the end of a behaviour.
  public Check<S, E> bound(Predicate<S> within) {
    plan = plan.boundedBy(Objects.requireNonNull(within, "within"));
    return this;
  }

  /// Explores only one state out of each set of equivalent states. The protocol declares which are
  /// equivalent, through [Symmetric] or [Actors#addSymmetric]. Counterexamples consist of the
  /// protocol's real steps, but states are counted up to symmetry.
  ///
  /// The run throws an [InvalidProtocolException] if it finds that the symmetry does not hold. It
  /// leaves liveness properties [undecided][Result#undecided], so it passes only if you [#skip]
  /// them.
  public Check<S, E> symmetry() {
    plan = plan.withSymmetric(true);
    return this;
  }

  /// Like [#symmetry()], with a function that does the job of [Symmetric#representative].
  public Check<S, E> symmetry(UnaryOperator<S> representative) {
    plan = plan.withRepresentative(Objects.requireNonNull(representative, "representative"));
    return symmetry();
  }

  /// Drops the messages that no actor will react to again, which can save most states of an
  /// [ActorSystem]. Tern infers which messages these are, checks each drop, and repeats the search
  /// if one was wrong. The limits on time and memory cover all these rounds. The check may call a
  /// handler with a state and a message that never meet; an exception is then no violation. If a
  /// call outlasts the time limit, a search that keeps all messages gets up to five more seconds.
  ///
  /// The search reaches the same states of actors and history variables as without the reduction.
  /// States are counted without the stale messages. A counterexample has them, but may not be
  /// shortest. Deadlock and liveness stay [undecided][Result#undecided], so the run passes only if
  /// you [#skip] such properties.
  ///
  /// Equal values may differ, for example in the order of a `LinkedHashSet`. On an ordered or
  /// persistent network, the search may then begin again and keep all messages. Its summary says
  /// so.
  ///
  /// The run throws an [InvalidProtocolException] in these cases:
  ///
  /// - the protocol is no `ActorSystem`, or the check has a function for symmetry;
  /// - a property or a bound reads the network, or the budget `losses` or `duplicates`;
  /// - a [property of steps][#everyStep] does not allow a step that changes no actor.
  public Check<S, E> dropStaleMessages() {
    plan = plan.withDropsStale(true);
    return this;
  }

  /// Leaves a property out of the question, or accepts a doubt, by the name that a result gives.
  /// The name `Served` also covers `Served(1)`. The result lists what was skipped, and the run
  /// throws an [InvalidProtocolException] for an unknown name.
  public Check<S, E> skip(String name) {
    return skipping(plan.skips().with(name));
  }

  /// Sets all that is [skipped][#skip].
  @Internal
  public Check<S, E> skipping(Skips skips) {
    plan = plan.withSkips(skips);
    return this;
  }

  /// Sets the number of states at which the search gives up (default: ten million).
  public Check<S, E> maxStates(int states) {
    return within(new Limits(states, plan.limits().time(), plan.limits().heap()));
  }

  /// Sets the time after which the search gives up (default: ten minutes). If a step or a property
  /// still loops or blocks then, the run throws, or warns if it has found a violation.
  public Check<S, E> maxTime(Duration time) {
    return within(new Limits(plan.limits().states(), time, plan.limits().heap()));
  }

  /// Sets the depth at which the search gives up (default: none). As in the result, the depth
  /// counts states, so the search checks those within `depth - 1` steps of an initial state.
  public Check<S, E> maxDepth(int depth) {
    plan = plan.withEarlyStop(new EarlyStop(depth, plan.earlyStop().afterViolation()));
    return this;
  }

  /// Stops the search at the first violation. The other properties may then be
  /// [undecided][Result#undecided].
  public Check<S, E> untilFirst() {
    plan = plan.withEarlyStop(new EarlyStop(plan.earlyStop().depth(), /* afterViolation= */ 0));
    return this;
  }

  /// Sets the number of threads of the search (default: the number of processors).
  public Check<S, E> threads(int threads) {
    if (threads < 1) {
      throw new IllegalArgumentException("threads must be at least 1: " + threads);
    }
    plan = plan.withThreads(threads);
    return this;
  }

  /// Sets the limits of the search (default: ten million states, ten minutes and the JVM's heap).
  @Internal
  public Check<S, E> within(Limits limits) {
    plan = plan.withLimits(limits);
    return this;
  }

  /// Sets the conditions under which the search stops before its limits.
  @Internal
  public Check<S, E> stopping(EarlyStop conditions) {
    plan = plan.withEarlyStop(conditions);
    return this;
  }

  /// Leaves out the properties that fail a test.
  @Internal
  public Check<S, E> only(Predicate<Property<S>> isAsked) {
    plan = plan.withIsAsked(isAsked);
    return this;
  }

  /// Gives no verdict on the questions that pass a test. The graph still has their counts.
  @Internal
  public Check<S, E> onlyCounting(Predicate<Question<S, ?>> isCounted) {
    plan = plan.withHasVerdict(isCounted.negate());
    return this;
  }

  /// Replaces the search by one that runs on other machines, and so leaves liveness undecided.
  @Internal
  public Check<S, E> distributedBy(SearchSpace.Search<S, E> search) {
    plan = plan.withDistributed(true);
    return searchedBy(search);
  }

  /// Replaces the search, for example by one that saves checkpoints.
  @Internal
  public Check<S, E> searchedBy(SearchSpace.Search<S, E> search) {
    plan = plan.withSearch(search);
    return this;
  }

  /// Returns the system and the questions that a run searches.
  @Internal
  public SearchSpace<S, ?, E> space() {
    return plan.space();
  }

  /// Explores the protocol and returns the violations. An exception or error from a step or a
  /// property is a violation too. If a limit is reached after a violation was found, the result
  /// lists the properties that are [undecided][Result#undecided].
  ///
  /// @throws UnboundedException if a limit is reached before any violation is found
  /// @throws InvalidProtocolException if the protocol breaks the rules of [NodeSystem], or a
  ///   property changes a state
  /// @throws tern.engine.system.ExplorationException if [NodeSystem#state] throws
  public Result<S, E> run() {
    return runUntil(plan.earlyStop());
  }

  /// Like [#run()], but reports to a listener meanwhile, and also returns the result of a search
  /// that has reached a limit without a violation, or that a `Fallible` protocol has ended.
  @Internal
  public Result<S, E> run(CheckListener<S, E> listener) {
    return new CheckRun<>(plan, listener).until(plan.earlyStop());
  }

  private Result<S, E> runUntil(EarlyStop stop) {
    var result = new CheckRun<>(plan, /* listener= */ null).until(stop);
    var error = result.earlyEnd(result.advice(Caller.TEST, List.of()), Caller.TEST);
    if (error.isPresent()) {
      throw error.get();
    }
    return result;
  }

  /// Explores the protocol, and returns the result if every property holds. Intended for tests.
  /// After a violation, the search stops as soon as every property is violated, or it has checked
  /// 100,000 states in all.
  ///
  /// @throws AssertionError with each violation, or with the reason why the check is not decided.
  ///   The diagrams are its cause.
  public Result<S, E> requireHolds() {
    int states = Math.min(plan.earlyStop().afterViolation(), EarlyStop.SMALL_SEARCH);
    boolean whenAllViolated = PropertyLists.liveness(plan.asked()).isEmpty();
    return runUntil(new EarlyStop(plan.earlyStop().depth(), states, whenAllViolated))
        .requireHolds();
  }
}
