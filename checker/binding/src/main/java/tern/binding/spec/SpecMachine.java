package tern.binding.spec;

import static java.util.stream.Collectors.toSet;
import static tern.binding.spec.SpecRequests.ask;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.StepName;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.system.Fallible;
import tern.engine.system.NumberedMachine;
import tern.engine.system.NumberedMachine.StateTest;
import tern.engine.system.Prefetching;
import tern.engine.system.Renamed;
import tern.engine.system.SelfWalking;
import tern.engine.system.SpecBacked;
import tern.engine.system.Trusted;
import tern.engine.verdict.DeclaredActions;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.ResolvedSpec;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.TlcException;
import tern.tla.trace.Fields;
import tern.tla.trace.NamedCall;

/// A TLA+ spec as a protocol, with the invariants and constraints of its configuration. Tern's own
/// evaluator answers if there is a [NumberedSpec], and otherwise TLC.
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

  private final SpecEvaluator spec;
  private final SpecErrors errors;
  private final TlcAnswers tlc;

  /// Null if TLC evaluates everything.
  private final @Nullable SearchedSpec searched;

  /// The reason why the evaluator has refused the whole spec, or null.
  private final @Nullable String refusal;

  private final SpecAnswers answers;
  private final SpecPredicates predicates;
  private final SpecSafety safety;
  private final List<SpecState> starts;
  private final WalkedStates walked = new WalkedStates();

  /// Starts TLC, and translates the spec if TLC is the bundled one.
  public SpecMachine(SpecEvaluator spec) {
    this(spec, ask(() -> spec.resolved(/* furtherNames= */ List.of())));
  }

  /// Starts TLC.
  ///
  /// @param resolved the formulas for Tern's evaluator; without them, TLC evaluates everything
  public SpecMachine(SpecEvaluator spec, Optional<ResolvedSpec> resolved) {
    this.spec = spec;
    this.errors = new SpecErrors();
    this.tlc = new TlcAnswers(spec, errors);
    NumberedSpec numbered = null;
    String reason = null;
    try {
      numbered = resolved.map(it -> new NumberedSpec(spec, it, tlc, new TlcShare())).orElse(null);
    } catch (Undefined e) {
      reason = e.getMessage();
    }
    this.refusal = reason;
    this.searched = numbered == null ? null : new SearchedSpec(numbered, /* isReduced= */ false);
    this.answers = numbered == null ? tlc : new OwnAnswers(numbered);
    this.predicates = new SpecPredicates(spec, answers);
    this.starts = answers.initialStates();
    this.safety = new SpecSafety(spec, answers, starts, searched);
    if (starts.stream().noneMatch(predicates::isWithinConstraints)) {
      var scope = starts.isEmpty() ? "" : " within its CONSTRAINT";
      throw new InvalidProtocolException("the spec has no initial state" + scope, /* remedy= */ "");
    }
  }

  private SpecMachine(SpecMachine other, SearchedSpec searched) {
    this.spec = other.spec;
    this.errors = other.errors;
    this.tlc = other.tlc;
    this.searched = searched;
    this.refusal = other.refusal;
    this.answers = other.answers;
    this.predicates = other.predicates;
    this.starts = other.starts;
    this.safety = new SpecSafety(spec, answers, starts, searched);
  }

  /// Returns this spec for a search that obeys its `SYMMETRY` and its `VIEW`. It must be
  /// [#numbered].
  public SpecMachine reduced() {
    return new SpecMachine(this, new SearchedSpec(numbered().orElseThrow(), /* isReduced= */ true));
  }

  public boolean isReduced() {
    return searched != null && searched.isReduced();
  }

  /// Returns the translated spec; empty if TLC evaluates everything.
  public Optional<NumberedSpec> numbered() {
    return Optional.ofNullable(searched).map(SearchedSpec::spec);
  }

  /// Returns the reason as a noun phrase, if the evaluator has refused the whole spec.
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  @Override
  public @Nullable NumberedMachine<?, ?> numberedMachine() {
    return searched;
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
    var steps = answers.steps(state);
    if (searched != null) {
      walked.add(state);
      steps.forEach(it -> walked.addSource(action(it.event()), state));
    }
    return steps;
  }

  /// Returns a sample of the states that random walks have expanded with Tern's evaluator: all if
  /// there are at most 1,000, and a state with a step of each action that they have taken.
  public List<SpecState> walkedStates() {
    return walked.states();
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
  public Optional<String> failingPart(String invariant, SpecState state) {
    return spec.invariants().contains(invariant)
        ? spec.failingPart(invariant, state.variables())
        : Optional.empty();
  }

  @Override
  public void treatErrorsAsViolations() {
    errors.treatAsViolations();
  }

  @Override
  public List<String> uncheckedProperties() {
    var postconditions = spec.config().postconditions().stream().flatMap(it -> it.names().stream());
    return Stream.concat(spec.properties().stream(), postconditions).toList();
  }

  @Override
  public void prefetch(List<SpecState> states) {
    if (searched == null) {
      tlc.predicates().prefetch(states);
      tlc.prefetchSteps(
          states.stream()
              .filter(tlc.predicates()::isEvaluated)
              .filter(predicates::isWithinConstraints)
              .toList());
    }
  }

  @Override
  public boolean checks(List<String> names) {
    var own = Stream.concat(properties().stream(), safety.properties().stream());
    return searched != null && own.map(Property::name).toList().containsAll(names);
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
    if (searched == null && !tlc.predicates().isEvaluated(state)) {
      int count = Math.clamp(start, 1, STARTS_PER_REQUEST);
      tlc.predicates().prefetch(starts.subList(start, Math.min(start + count, starts.size())));
    }
    List<String> falses;
    try {
      falses = predicates.falseIn(state);
    } catch (InvalidProtocolException | TlcException _) {
      return true;
    }
    var names = Stream.concat(falses.stream(), safety.violatedAtStart(state).stream()).toList();
    return !names.isEmpty() && seen.add(names);
  }

  @Override
  public Series<SpecState> walks(long seed, int length, List<String> properties) {
    var settings =
        new SpecWalks.Settings(
            seed,
            starts.size() > 1 ? length - 1 : length, // the choice of a start is a step too
            spec.invariants().stream().filter(properties::contains).toList(),
            spec.safetyProperties().stream().filter(properties::contains).toList(),
            properties.contains("NoDeadlock"));
    return new SpecWalks(numbered().orElseThrow().renewed(), starts, settings, walked);
  }

  /// Returns the number of steps that one phase of shrinking may list, which takes a few seconds.
  /// The cost of a step grows more slowly than its state, since most steps change a small part.
  public long shrinkingWork() {
    return (long) (SHRINKING_WORK / Math.sqrt(initial().variables().toString().length()));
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
        return tlc.admitted(stepsWithAllNames(state), name);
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
      int index = tlc.predicateNames.indexOf(name);
      var test = new StateTest<SpecState>(index, it -> !predicates.falseIn(it).contains(name));
      properties.add(Property.always(name, test));
    }
    if (!spec.config().allowsDeadlock()) {
      properties.add(Property.noDeadlock(answers::hasStep));
    }
    return properties;
  }

  @Override
  public List<Predicate<SpecState>> bounds() {
    return predicates.hasConstraints() ? List.of(predicates::isWithinConstraints) : List.of();
  }

  /// Returns the value of a variable, a constant or a parameterless operator.
  public Value value(String name, SpecState state) {
    return Fields.get(state.variables(), name).orElseGet(() -> answers.value(name, state));
  }

  @Override
  public boolean throwsViolations() {
    return true;
  }
}
