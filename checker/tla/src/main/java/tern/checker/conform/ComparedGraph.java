package tern.checker.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.JavaGraph.Edge;
import tern.checker.value.Value;
import tern.engine.actors.DeadEnds;
import tern.engine.explore.Limits;
import tern.engine.system.ExplorationException;
import tern.tla.config.ConfigFile;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.RefereedSpec;
import tern.tla.referee.StateFacts;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.SpecStep;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Fault;

/// The states in which a replay has compared a protocol with its spec. It grows only along steps
/// that the spec allows and the protocol has matched, so no value is converted from TLA+ to Java.
///
/// In a long replay, Tern's evaluator answers for each state in which the sides agree and the spec
/// violates nothing. TLC answers for every other state.
final class ComparedGraph<S, E> {
  final SpecComparison<S, E> comparison;
  final SpecEvaluator spec;
  final ClassSide<S, E> side;
  private final JavaGraph<S, E> javaSide;
  private final OwnProperties<S> own;

  /// The predicates that both sides define, and then the invariants of the configuration.
  private final List<String> predicates = new ArrayList<>();

  private final int sharedCount;
  private final Map<Integer, Node<S, E>> nodes = new HashMap<>();

  private final SpecAnswers answers;

  /// Null if TLC answers for all states.
  private final @Nullable RefereedSpec evaluator;

  /// The evaluator's facts of the states that have been requested, but not yet compared.
  private final Map<Integer, StateFacts> evaluated = new HashMap<>();

  /// The states that have been reached but not requested, the oldest first.
  final SequencedSet<Integer> waiting = new LinkedHashSet<>();

  /// The spec's actions that no compared state allows.
  private final Set<String> neverEnabled;

  /// A compared state.
  ///
  /// @param edges the steps that both sides have
  /// @param violated the properties of either side that the state violates
  /// @param failure null if the sides agree, and neither violates a property
  record Node<S, E>(
      List<Edge<E>> edges, List<String> violated, @Nullable ReplayFailure<S, E> failure) {}

  /// Thrown if the protocol names a step after another of its actions than the evaluator does. Only
  /// TLC knows all these actions, and must see all steps to check that the choice is consistent.
  static final class OtherNames extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// Begins without a compared state.
  ///
  /// @param sample the number of the evaluator's states that TLC recomputes; 0 for no evaluator
  ComparedGraph(SpecComparison<S, E> comparison, SpecEvaluator spec, int sample) {
    this.comparison = comparison;
    this.spec = spec;
    var unconstrained = spec.config().entries(ConfigFile.CONSTRAINTS).isEmpty() ? null : spec;
    this.side = new ClassSide<>(comparison, unconstrained, spec.service().outline(), Limits.NONE);
    this.neverEnabled = new TreeSet<>(spec.service().listedActions());
    this.javaSide = side.comparer.javaSide;
    this.own =
        new OwnProperties<>(
            comparison.properties.stream()
                .filter(it -> !comparison.skips.covers(it.name()))
                .toList());
    predicates.addAll(side.sharedNames());
    this.sharedCount = predicates.size();
    predicates.addAll(spec.invariants());
    this.answers = new SpecAnswers(spec.service(), predicates);
    this.evaluator = sample == 0 ? null : RefereedSpec.of(spec, predicates, sample).orElse(null);
  }

  /// Compares the initial states, and returns their numbers in an order that every run has.
  ///
  /// @throws AssertionError if they differ
  List<Integer> starts() {
    var theirs = spec.starts();
    side.expectStarts(theirs);
    var finding = side.comparer.compareStarts(theirs);
    if (finding != null) {
      throw new ReplayReport<>(this).ofFinding(finding, /* origin= */ "");
    }
    var numbers = javaSide.initialStates();
    var starts =
        theirs.stream().sorted().map(it -> Objects.requireNonNull(numbers.get(it))).toList();
    waiting.addAll(starts);
    return starts;
  }

  int size() {
    return nodes.size();
  }

  boolean isCompared(int number) {
    return nodes.containsKey(number);
  }

  Value value(int number) {
    return javaSide.value(number);
  }

  /// Lets the spec's side begin with a state that is not yet compared.
  void request(int number) {
    waiting.remove(number);
    if (!isRequested(number)) {
      var state = value(number);
      Optional.ofNullable(evaluator)
          .flatMap(it -> it.facts(state))
          .filter(it -> !hasNewAction(it))
          .ifPresentOrElse(it -> evaluated.put(number, it), () -> answers.request(number, state));
    }
  }

  private boolean isRequested(int number) {
    return evaluated.containsKey(number) || answers.isRequested(number);
  }

  /// Whether an action is enabled for the first time. Only TLC says which others it calls.
  private boolean hasNewAction(StateFacts facts) {
    return facts.steps().stream().anyMatch(it -> neverEnabled.contains(it.step().action().name()));
  }

  /// Has TLC recompute a sample of the states for which the evaluator has answered.
  void review() {
    if (evaluator != null) {
      var _ = evaluator.review();
    }
  }

  /// Has TLC recompute the states of a route.
  void confirm(Route<E> route) {
    if (evaluator != null) {
      var ends = route.edges().stream().map(it -> it.step().state());
      var states = Stream.concat(Stream.of(value(route.start())), ends);
      evaluator.confirm(states.limit(route.length()).toList()); // the failure itself is TLC's
    }
  }

  /// Returns the node of a state that both sides have reached, and compares it if it is new.
  Node<S, E> at(int number) {
    return nodes.computeIfAbsent(number, this::compareOrFail);
  }

  private Node<S, E> compareOrFail(int number) {
    try {
      return compare(number);
    } catch (ExplorationException e) {
      return failing(new ReplayFailure.Throws<>(Objects.requireNonNull(e.getCause())));
    } catch (TlcException e) {
      if (e.fault().kind() == Fault.Kind.SYSTEM || e.fault().kind() == Fault.Kind.AMBIGUITY) {
        throw e;
      }
      return failing(new ReplayFailure.Differs<>(side.comparer.unevaluated(number, e.fault())));
    }
  }

  private Node<S, E> failing(ReplayFailure<S, E> failure) {
    return new Node<>(List.of(), List.of(), failure);
  }

  private StateComparer.Result<S, E> compare(int number, StateFacts facts) {
    var theirs = new Expansion(value(number), facts.truths(), side.expect(facts));
    var result = side.comparer.compare(number, theirs);
    if (result.all().size() > result.shared().size()) {
      var shared = Set.copyOf(result.shared().values());
      result.all().stream().filter(it -> !shared.contains(it)).forEach(javaSide::forget);
    }
    return result;
  }

  private Node<S, E> compare(int number) {
    var state = value(number);
    request(number);
    var ofEvaluator = evaluated.remove(number);
    var facts = ofEvaluator != null ? ofEvaluator : answers.take(number, state);
    var steps = facts.steps();
    var truths = facts.truths();
    var _ = side.search.expand(number);
    var result = compare(number, facts);
    if (result.finding() != null && ofEvaluator != null) {
      Objects.requireNonNull(evaluator).confirm(List.of(state));
      result = compare(number, answers.take(number, state));
      if (result.finding() == null) {
        throw new OtherNames();
      }
    }
    var edges = List.copyOf(result.shared().values());
    if (result.finding() != null) {
      return failing(new ReplayFailure.Differs<>(result.finding()));
    }
    if (!neverEnabled.isEmpty()) {
      steps.forEach(step ->
          step.chains()
              .forEach(it -> it.calls().forEach(call -> neverEnabled.remove(call.name()))));
    }
    edges.stream()
        .map(Edge::target)
        .filter(it -> it != number && !isCompared(it) && !isRequested(it))
        .forEach(waiting::add);
    var inSpec = falseInvariants(truths.subList(sharedCount, truths.size()));
    var inClass = ownViolatedIn(number, result.all());
    var violated = Stream.concat(inSpec.stream(), inClass.stream()).toList();
    if (number < side.search.graph().starts()) {
      inSpec.addAll(spec.violatedBy(/* from= */ null, state));
    }
    boolean isDeadlock = steps.isEmpty() && spec.config().checksDeadlock();
    ReplayFailure<S, E> failure;
    if (isDeadlock || !inSpec.isEmpty()) {
      failure = new ReplayFailure.Violates<>(inSpec, /* last= */ null);
    } else if (!inClass.isEmpty()) {
      failure = new ReplayFailure.ViolatesOwn<>(inClass.getFirst(), /* last= */ null);
    } else {
      failure = ofEvaluator != null ? null : violationByStep(state, steps);
    }
    return new Node<>(
        edges,
        violated,
        failure != null ? failure : ownViolationByStep(number, result.all(), edges));
  }

  private List<String> falseInvariants(List<Boolean> truths) {
    var names = new ArrayList<String>();
    for (int i = 0; i < truths.size(); i++) {
      if (!truths.get(i)) {
        names.add(predicates.get(sharedCount + i));
      }
    }
    return names;
  }

  /// Returns the protocol's own properties that a state violates, from which it has these steps.
  private List<String> ownViolatedIn(int number, List<Edge<E>> steps) {
    var violated = new ArrayList<>(own.violatedIn(state(number)));
    boolean isDeadEnd =
        steps.stream().allMatch(it -> DeadEnds.isIdle(it.event(), () -> it.target() == number));
    if (isDeadEnd && side.failure(number).isEmpty()) {
      violated.addAll(own.violatedByEndIn(state(number)));
    }
    return violated;
  }

  /// Returns the protocol's own properties of steps that a step violates.
  List<String> ownViolatedBy(int from, Edge<E> step) {
    return own.violatedByStep(state(from), state(step.target()));
  }

  /// Returns the first violation of the protocol's own properties by a step. As in a search, the
  /// invariants also apply to a state that a bound cuts off.
  private @Nullable ReplayFailure<S, E> ownViolationByStep(
      int from, List<Edge<E>> all, List<Edge<E>> within) {
    for (var it : all) {
      var violated = new ArrayList<>(ownViolatedBy(from, it));
      if (all.size() > within.size() && !within.contains(it)) {
        violated.addAll(own.violatedIn(state(it.target())));
      }
      if (!violated.isEmpty()) {
        return new ReplayFailure.ViolatesOwn<>(violated.getFirst(), it);
      }
    }
    return null;
  }

  private S state(int number) {
    return side.search.graph().state(number);
  }

  private @Nullable ReplayFailure<S, E> violationByStep(Value state, List<SpecStep> steps) {
    for (var it : steps) {
      var violated = violatedBy(state, it.step().state(), it.withinConstraints());
      if (!violated.isEmpty()) {
        return new ReplayFailure.Violates<>(violated, it.step().innermost());
      }
    }
    return null;
  }

  /// Returns the configuration's properties that a step violates. As in TLC, the invariants also
  /// apply to a state that a constraint cuts off.
  List<String> violatedBy(Value from, Value to, boolean withinConstraints) {
    var violated = new ArrayList<>(spec.violatedBy(from, to));
    if (!withinConstraints) {
      var truths = spec.service().values(spec.invariants(), to);
      violated.addAll(falseInvariants(SpecAnswers.truths(truths)));
    }
    return violated;
  }

  /// Returns the properties that a compared state violates.
  Stream<String> violated() {
    return nodes.values().stream().flatMap(it -> it.violated().stream()).distinct().sorted();
  }

  List<String> neverEnabled() {
    return List.copyOf(neverEnabled);
  }
}
