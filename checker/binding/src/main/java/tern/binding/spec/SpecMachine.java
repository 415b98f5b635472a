package tern.binding.spec;

import static java.util.stream.Collectors.toSet;
import static tern.binding.spec.SpecRequests.ask;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.StepName;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.system.Fallible;
import tern.engine.system.Prefetching;
import tern.engine.system.Renamed;
import tern.engine.system.SelfWalking;
import tern.engine.system.SpecBacked;
import tern.engine.system.Trusted;
import tern.engine.verdict.DeclaredActions;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.TlcException;
import tern.tla.trace.Fields;
import tern.tla.trace.NamedCall;
import tern.tla.wire.WalkRequest;

/// A TLA+ spec as a protocol. TLC evaluates its steps, and the invariants and constraints of its
/// configuration.
public final class SpecMachine
    implements StateMachine<SpecState, NamedCall>,
        Bounded<SpecState>,
        Prefetching<SpecState>,
        SelfWalking<SpecState>,
        Trusted,
        Fallible,
        SpecBacked<SpecState>,
        DeclaredActions.Source,
        Renamed {
  /// The [#shrinkingWork] for a state of one character.
  private static final int SHRINKING_WORK = 150_000;

  private static final int STARTS_PER_REQUEST = 256;

  private static final AtomicInteger SERIES_IDS = new AtomicInteger();

  private final SpecEvaluator spec;
  private final SpecErrors errors = new SpecErrors();
  private final SpecPredicates predicates;
  private final SpecSafety safety;
  private final List<SpecState> starts;

  /// The steps of the states that have been prefetched, but not yet expanded.
  private final Map<SpecState, List<NamedStep>> prefetched = new ConcurrentHashMap<>();

  /// Starts TLC.
  public SpecMachine(SpecEvaluator spec) {
    this.spec = spec;
    this.predicates = new SpecPredicates(spec, errors);
    this.starts =
        ask(() -> spec.service().initialStates()).stream().distinct().map(SpecState::new).toList();
    this.safety = new SpecSafety(spec, errors, starts);
    if (starts.stream().noneMatch(predicates::isWithinConstraints)) {
      var scope = starts.isEmpty() ? "" : " within its CONSTRAINT";
      throw new InvalidProtocolException("the spec has no initial state" + scope, /* remedy= */ "");
    }
  }

  public SpecEvaluator spec() {
    return spec;
  }

  public SpecErrors errors() {
    return errors;
  }

  @Override
  public void tolerateErrors() {
    errors.tolerate();
  }

  public SpecPredicates predicates() {
    return predicates;
  }

  public SpecSafety safety() {
    return safety;
  }

  @Override
  public String name(int node) {
    return moduleName();
  }

  public String moduleName() {
    return String.valueOf(spec.module().getFileName()).replaceFirst("(?i)\\.tla$", "");
  }

  @Override
  public SpecState initial() {
    return starts.getFirst();
  }

  @Override
  public List<SpecState> initialStates() {
    return starts;
  }

  /// Expands a state. Leaves out a step that an `ACTION_CONSTRAINT` cuts off, unless it violates an
  /// invariant.
  @Override
  public List<Step<SpecState, NamedCall>> steps(SpecState state) {
    return errors.evaluate(
        state,
        () -> admitted(takeSteps(state), StepName::action),
        () -> stepsOfOtherActions(state));
  }

  /// Returns the steps of those actions that TLC can evaluate in a state.
  private List<Step<SpecState, NamedCall>> stepsOfOtherActions(SpecState state) {
    var steps = new ArrayList<Step<SpecState, NamedCall>>();
    for (var action : spec.service().actions()) {
      errors
          .evaluate(
              state,
              () -> ask(spec.service().successors(state.variables(), action)),
              List::<Value>of)
          .forEach(next -> steps.add(new Step<>(call(action), new SpecState(next))));
    }
    return steps.stream().distinct().toList();
  }

  @Override
  public Optional<String> failingAction(SpecState state) {
    for (var action : spec.service().actions()) {
      try {
        var _ = spec.service().successors(state.variables(), action).get();
      } catch (TlcException _) {
        return Optional.of(call(action).toString());
      }
    }
    return Optional.empty();
  }

  @Override
  public List<String> uncheckedProperties() {
    var postconditions = spec.config().postconditions().stream().flatMap(it -> it.names().stream());
    return Stream.concat(spec.properties().stream(), postconditions).toList();
  }

  @Override
  public void prefetch(List<SpecState> states) {
    predicates.prefetch(states);
    try {
      var inside =
          states.stream()
              .filter(predicates::isEvaluated)
              .filter(predicates::isWithinConstraints)
              .toList();
      var steps = spec.service().namedStepsWithoutHelpers(variables(inside)).iterator();
      inside.forEach(it -> prefetched.put(it, steps.next()));
    } catch (TlcException ignored) {
      // The error is reported when its state is expanded.
    }
  }

  @Override
  public boolean checks(String property) {
    return Stream.concat(properties().stream(), safety.properties().stream())
        .anyMatch(it -> it.name().equals(property));
  }

  @Override
  public Stream<Optional<SpecState>> suspectStarts() {
    var seen = new HashSet<List<String>>();
    return IntStream.range(0, starts.size())
        .mapToObj(i -> Optional.of(starts.get(i)).filter(_ -> isSuspect(i, seen)));
  }

  /// Whether an initial state has a new violation, or an error. Each request evaluates at most as
  /// many states as all before it, so that slow invariants are not taken for a hang.
  private boolean isSuspect(int start, Set<List<String>> seen) {
    var state = starts.get(start);
    if (!predicates.isEvaluated(state)) {
      int count = Math.clamp(start, 1, STARTS_PER_REQUEST);
      predicates.prefetch(starts.subList(start, Math.min(start + count, starts.size())));
    }
    if (!predicates.isEvaluated(state)) {
      return true;
    }
    var names =
        Stream.concat(predicates.falseIn(state).stream(), safety.violatedAtStart(state).stream())
            .toList();
    return !names.isEmpty() && seen.add(names);
  }

  @Override
  public Series<SpecState> walks(long seed, int length, List<String> properties) {
    var series =
        new WalkRequest(
            SERIES_IDS.incrementAndGet(),
            seed,
            starts.size() > 1 ? length - 1 : length, // the choice of a start is a step too
            spec.invariants().stream().filter(properties::contains).toList(),
            spec.safetyProperties().stream().filter(properties::contains).toList(),
            properties.contains("NoDeadlock"));
    return new Series<>() {
      @Override
      public Batch<SpecState> take(int steps, Set<String> known) {
        return ask(() -> spec.service().walk(series, steps, known));
      }

      @Override
      public List<SpecState> longest() {
        return ask(() -> spec.service().longestWalk(series));
      }
    };
  }

  /// Returns the number of steps that one phase of shrinking may list, which takes a few seconds.
  /// The cost of a step grows more slowly than its state, since most steps change a small part.
  public long shrinkingWork() {
    return (long) (SHRINKING_WORK / Math.sqrt(initial().variables().toString().length()));
  }

  private static List<Value> variables(List<SpecState> states) {
    return states.stream().map(SpecState::variables).toList();
  }

  /// Converts the steps that are within the constraints, or whose state falsifies a predicate.
  private List<Step<SpecState, NamedCall>> admitted(
      List<NamedStep> steps, Function<StepName, ActionCall> name) {
    predicates.prefetch(
        steps.stream()
            .filter(it -> !it.withinConstraints())
            .map(it -> new SpecState(it.state()))
            .toList());
    return steps.stream()
        .filter(it ->
            it.withinConstraints() || !predicates.falseIn(new SpecState(it.state())).isEmpty())
        .map(it -> new Step<>(call(name.apply(it.name())), new SpecState(it.state())))
        .distinct()
        .toList();
  }

  /// Returns all steps of a state, including those that a constraint cuts off. Removes them from
  /// [#prefetched] to free the memory, or asks TLC if they are not there.
  private List<NamedStep> takeSteps(SpecState state) {
    var known = prefetched.remove(state);
    return known != null
        ? known
        : ask(() -> spec.service().namedStepsWithoutHelpers(List.of(state.variables()))).getFirst();
  }

  /// Asks TLC for the steps of a state, each with the names of all actions that it calls.
  private List<NamedStep> stepsWithAllNames(SpecState state) {
    return ask(() -> spec.namedSteps(state.variables()));
  }

  /// Returns the spec with its steps named by each of their [StepName#aliases].
  @Override
  public List<NodeSystem<?, ?, ?, ?>> withFormerNames() {
    return List.of(namedBy(StepName::listed), namedBy(StepName::main));
  }

  private StateMachine<SpecState, NamedCall> namedBy(Function<StepName, ActionCall> name) {
    return new StateMachine<>() {
      @Override
      public SpecState initial() {
        return starts.getFirst();
      }

      @Override
      public List<Step<SpecState, NamedCall>> steps(SpecState state) {
        return admitted(stepsWithAllNames(state), name);
      }
    };
  }

  @Override
  public String action(NamedCall event) {
    return event.action();
  }

  public static NamedCall call(ActionCall action) {
    return NamedCall.of(action.name(), List.of(), action.parameters());
  }

  /// Returns the names of the actions of the next-state relation, as TLC and as the user see it.
  public Set<String> actions() {
    var split = spec.service().actions().stream().map(ActionCall::name);
    return Stream.concat(split, spec.service().listedActions().stream()).collect(toSet());
  }

  @Override
  public Set<String> declaredActions() {
    return spec.service().listedActions();
  }

  /// Returns the successors of the steps that have `action` among these of their `names`.
  public Set<SpecState> successors(
      SpecState state, NamedCall action, Function<StepName, Stream<ActionCall>> names) {
    return stepsWithAllNames(state).stream()
        .filter(it -> names.apply(it.name()).anyMatch(own -> action.matches(call(own))))
        .map(it -> new SpecState(it.state()))
        .collect(toSet());
  }

  @Override
  public List<Property<SpecState>> properties() {
    var properties = new ArrayList<Property<SpecState>>();
    for (var name : spec.invariants().stream().distinct().toList()) {
      properties.add(Property.always(name, state -> !predicates.falseIn(state).contains(name)));
    }
    if (!spec.config().allowsDeadlock()) { // a step that is cut off counts, as in TLC
      properties.add(
          Property.noDeadlock(
              state -> errors.evaluate(state, () -> !takeSteps(state).isEmpty(), () -> true)));
    }
    return properties;
  }

  @Override
  public List<Predicate<SpecState>> bounds() {
    return predicates.hasConstraints() ? List.of(predicates::isWithinConstraints) : List.of();
  }

  /// Returns the value of a variable, a constant or a parameterless operator.
  public Value value(String name, SpecState state) {
    return Fields.get(state.variables(), name)
        .orElseGet(
            () -> ask(() -> spec.service().values(List.of(name), state.variables())).getFirst());
  }

  @Override
  public boolean throwsViolations() {
    return true;
  }
}
