package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

/// The settings that a [Check] has collected, and the parts of its run. Commands and the browser
/// page call these parts separately, since they search by themselves.
///
/// @param <S> a state
/// @param <E> an event
@Internal
public final class CheckPlan<S, E> {
  private static final int DEFAULT_MAX_STATES = 10_000_000;
  private static final Duration DEFAULT_MAX_TIME = Duration.ofMinutes(10);

  private final Protocol<S, ?, E> protocol;
  final List<Predicate<S>> bounds = new ArrayList<>();
  List<Property<S>> properties = List.of();

  /// The fairness that was given to [Check#fair], or null if the protocol's own applies.
  @Nullable List<Fairness<?>> fairness;

  boolean symmetric;

  /// The function that was given to [Check#symmetry(UnaryOperator)], or null if the protocol's own
  /// symmetry applies.
  @Nullable UnaryOperator<S> representative;

  boolean dropsStale;
  int threads = Runtime.getRuntime().availableProcessors();
  Limits limits =
      new Limits(DEFAULT_MAX_STATES, DEFAULT_MAX_TIME, Runtime.getRuntime().maxMemory());
  EarlyStop earlyStop = EarlyStop.NEVER;
  Paper paper = Paper.PLAIN;

  /// The source of warnings about changes to the protocol since its trial run.
  private Supplier<List<String>> purityWarnings = List::of;

  /// A protocol with the questions to evaluate on it. This record hides the type of nodes, so that
  /// a check needs no type parameter for it.
  private record Protocol<S, N, E>(NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions) {}

  <N> CheckPlan(NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions) {
    this.protocol = new Protocol<>(system, questions);
  }

  /// Returns the plan of a check. A change of either also changes the other.
  public static <S, E> CheckPlan<S, E> of(Check<S, E> check) {
    return check.plan;
  }

  void add(List<Property<S>> more) {
    var all = PropertyLists.union(properties, more);
    var others = protocol.questions().stream().map(Question::name);
    PropertyGuard.requireDistinct(Stream.concat(all.stream().map(Property::name), others).toList());
    properties = all;
  }

  public CheckPlan<S, E> within(Limits limits) {
    this.limits = limits;
    return this;
  }

  /// Returns the protocol under the chosen reductions.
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
  public <N> List<Question<S, N>> reducedQuestions() {
    return PropertyLists.questions(
        dropsStale ? staleReduction().searched(decidable()) : decidable());
  }

  /// Returns the properties that a search can decide under the chosen reductions.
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
    return new SymmetryReduction<>(
        protocol.system(), representative, PropertyLists.withoutLiveness(properties), allBounds());
  }

  Result<S, E> runUntil(EarlyStop stop) {
    var watchdog = new Watchdog(limits.time());
    var result = buildResult(explore(protocol, stop), watchdog);
    return requireEnded(
        result, LimitAdviser.advise(this, result, Caller.TEST, List.of()), Caller.TEST);
  }

  /// Returns the graph of the search, even if a limit has stopped it.
  StateGraph<S, E> explore() {
    return explore(protocol, earlyStop);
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

  /// Returns `result`, or throws an [UnboundedException] if its search has reached a limit without
  /// finding a violation.
  public Result<S, E> requireEnded(
      Result<S, E> result, Optional<LimitAdvice> advice, Caller caller) {
    if (!result.graph().complete() && result.violations().isEmpty()) {
      throw new UnboundedException(result.graph(), limits, advice, caller);
    }
    return result;
  }

  NodeSystem<S, ?, ?, E> system() {
    return protocol.system();
  }

  /// Returns the protocol's own bounds, and those of the check.
  List<Predicate<S>> allBounds() {
    return Stream.concat(Bounded.of(protocol.system()).stream(), bounds.stream()).toList();
  }

  /// Whether a search that drops stale messages would accept this check, as far as `states` show.
  boolean canDropStale(List<S> states) {
    try {
      return staleReduction().accepts(properties, allBounds(), states);
    } catch (InvalidProtocolException refused) {
      return false;
    }
  }

  /// Whether this check has no symmetry reduction yet, and nothing that rules one out.
  boolean canAddSymmetry() {
    return !symmetric
        && protocol.questions().isEmpty()
        && !(dropsStale && protocol.system() instanceof Symmetric);
  }

  /// Returns a check of only the liveness properties, with the protocol's own assumptions.
  public CheckPlan<S, E> onlyLiveness() {
    var plan = new CheckPlan<S, E>(protocol.system(), /* questions= */ List.of());
    plan.add(PropertyLists.liveness(properties));
    return plan.withPurityWarnings(purityWarnings);
  }

  /// Returns the source of warnings about changes to the protocol since this check was created.
  public Supplier<List<String>> purityWarnings() {
    return purityWarnings;
  }

  /// Replaces the source of [warnings][#purityWarnings], for example with that of an earlier check.
  public CheckPlan<S, E> withPurityWarnings(Supplier<List<String>> warnings) {
    this.purityWarnings = warnings;
    return this;
  }

  /// Removes the liveness properties.
  public CheckPlan<S, E> withoutLiveness() {
    properties = PropertyLists.withoutLiveness(properties);
    return this;
  }

  /// Builds the result from a graph that the caller has already explored. The graph's list of
  /// questions must begin with the [#reducedQuestions] of this check.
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
