package tern.binding.spec;

import static tern.binding.spec.SpecRequests.ask;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.StepName;
import tern.checker.tlc.TraceStep;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.TlcException;
import tern.tla.trace.NamedCall;

/// The answers of TLC alone. A request costs less for each state if it has many, so steps and
/// predicates can be prefetched.
final class TlcAnswers implements SpecAnswers {
  private final SpecEvaluator spec;
  private final SpecErrors errors;

  /// The distinct names of the invariants, and then of the constraints.
  final List<String> predicateNames;

  private final TlcPredicates allPredicates;
  private final Map<List<String>, TlcPredicates> predicates = new ConcurrentHashMap<>();

  /// The steps of the states that have been prefetched, but not yet expanded.
  private final Map<SpecState, List<NamedStep>> prefetched = new ConcurrentHashMap<>();

  TlcAnswers(SpecEvaluator spec, SpecErrors errors) {
    this.spec = spec;
    this.errors = errors;
    this.predicateNames =
        Stream.concat(spec.invariants().stream(), spec.constraints().stream()).distinct().toList();
    this.allPredicates = new TlcPredicates(spec, errors, predicateNames);
  }

  /// Returns the evaluator of all invariants and constraints.
  TlcPredicates predicates() {
    return allPredicates;
  }

  /// Returns the evaluator of some invariants and constraints.
  TlcPredicates predicates(List<String> names) {
    return predicates.computeIfAbsent(names, _ -> new TlcPredicates(spec, errors, names));
  }

  @Override
  public List<SpecState> initialStates() {
    return ask(() -> spec.service().initialStates()).stream()
        .distinct()
        .map(SpecState::new)
        .toList();
  }

  /// Computes the steps of several states with one request.
  void prefetchSteps(List<SpecState> states) {
    if (states.isEmpty()) {
      return;
    }
    try {
      var variables = states.stream().map(SpecState::variables).toList();
      var steps = spec.service().namedStepsWithoutHelpers(variables).iterator();
      states.forEach(it -> prefetched.put(it, steps.next()));
    } catch (TlcException ignored) {
      // The error is reported when its state is expanded.
    }
  }

  @Override
  public List<Step<SpecState, NamedCall>> steps(SpecState state) {
    return admitted(allSteps(state), StepName::action);
  }

  /// Returns the steps of a state, including those that a constraint cuts off. After a tolerated
  /// error, these are the steps of the actions that TLC can evaluate.
  List<NamedStep> allSteps(SpecState state) {
    return errors.evaluate(state, () -> takeSteps(state), () -> stepsOfOtherActions(state));
  }

  /// Returns the steps of a state as [#allSteps] does, but random operators obey this seed.
  List<NamedStep> drawSteps(SpecState state, long seed) {
    return ask(() -> spec.service().drawSteps(state.variables(), seed));
  }

  /// Removes the steps of a state from [#prefetched] to free the memory, or asks TLC if they are
  /// not there.
  private List<NamedStep> takeSteps(SpecState state) {
    var known = prefetched.remove(state);
    return known != null
        ? known
        : ask(() -> spec.service().namedStepsWithoutHelpers(List.of(state.variables()))).getFirst();
  }

  private List<NamedStep> stepsOfOtherActions(SpecState state) {
    var steps = new ArrayList<NamedStep>();
    for (var action : spec.service().actions()) {
      errors
          .evaluate(
              state,
              () -> ask(spec.service().successors(state.variables(), action)),
              List::<Value>of)
          .forEach(next -> steps.add(NamedStep.of(new TraceStep(action, next))));
    }
    return steps;
  }

  /// Converts the steps that are within the constraints, or whose state falsifies a predicate.
  List<Step<SpecState, NamedCall>> admitted(
      List<NamedStep> steps, Function<StepName, ActionCall> name) {
    allPredicates.prefetch(
        steps.stream()
            .filter(it -> !it.withinConstraints())
            .map(it -> new SpecState(it.state()))
            .toList());
    return steps.stream()
        .filter(it -> it.withinConstraints() || !falseIn(new SpecState(it.state())).isEmpty())
        .map(it -> new Step<>(SpecMachine.call(name.apply(it.name())), new SpecState(it.state())))
        .distinct()
        .toList();
  }

  @Override
  public boolean hasStep(SpecState state) {
    return errors.evaluate(state, () -> !takeSteps(state).isEmpty(), () -> true);
  }

  @Override
  public List<String> falseIn(SpecState state) {
    return allPredicates.falseIn(state);
  }

  @Override
  public List<String> violatedBy(@Nullable SpecState from, SpecState to) {
    return violatedBy(ask(spec::safetyProperties), from, to);
  }

  /// Returns those of some properties that a step violates, or without `from` an initial state.
  List<String> violatedBy(List<String> properties, @Nullable SpecState from, SpecState to) {
    var before = from == null ? null : from.variables();
    return errors.evaluate(
        to,
        () -> ask(() -> spec.service().violatedBy(properties, before, to.variables())),
        List::of);
  }

  @Override
  public Value value(String name, SpecState state) {
    return ask(() -> spec.service().values(List.of(name), state.variables())).getFirst();
  }
}
