package tern.tla.referee;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.trace.NamedCall;

/// Asks TLC the questions that the evaluator answers. A question that the evaluator leaves to TLC
/// needs no second opinion. Each method may throw a [Disagreement], or TLC's own exception.
public record CrossCheck(SpecEvaluator tlc, EvaluatorAlone own) {
  private static final int STATES_PER_REQUEST = 64;

  /// Compares the assumptions, which TLC has found true as it loaded the spec.
  ///
  /// @param state any state of the spec
  public void assumptions(Value state) {
    requireSame(/* state= */ null, "an ASSUME", own.acceptsAssumptions(state), true);
  }

  public void initialStates(List<Value> starts) {
    var ofEvaluator = new LinkedHashSet<>(starts);
    var ofTlc = new LinkedHashSet<>(tlc.service().initialStates());
    for (var state : onlyInOne(ofEvaluator, ofTlc).toList()) {
      requireSame(
          state, "the initial predicate", ofEvaluator.contains(state), ofTlc.contains(state));
    }
  }

  /// Requires that TLC allows each step of a trace, which begins in the state `start`.
  public void trace(Value start, List<Transition> steps) {
    var states = Stream.concat(Stream.of(start), steps.stream().map(Transition::next)).toList();
    var ownSteps =
        IntStream.range(0, steps.size())
            .filter(it -> own.steps(states.get(it)).isPresent())
            .boxed()
            .toList();
    var ofTlc = inBatches(ownSteps.stream().map(states::get).toList(), this::stepsOfTlc).iterator();
    for (int i : ownSteps) {
      var taken = steps.get(i);
      var allowed = ofTlc.next();
      if (allowed.stream().noneMatch(taken::isSameStep)) {
        throw disagreement(states.get(i), taken.action(), Set.of(taken), allowed);
      }
    }
  }

  /// Requires that TLC also finds a step to violate a property, or without `from` an initial state.
  public void violation(String property, @Nullable Value from, Value to) {
    if (own.properties(from, to).containsKey(property)) {
      var violated = tlc.service().violatedBy(List.of(property), from, to);
      requireSameProperties(from, to, Map.of(property, false), violated);
    } else {
      violation(property, to);
    }
  }

  /// Requires that TLC also finds a state to violate an invariant, or to be a deadlock.
  public void violation(String name, Value state) {
    if (tlc.invariants().contains(name) && own.values(state).containsKey(name)) {
      var value = tlc.service().values(List.of(name), state).getFirst();
      requireSame(state, name, Value.of(false), value);
    } else if (name.equals("NoDeadlock") && own.steps(state).isPresent()) {
      requireSameSteps(state, Set.of(), stepsOfTlc(List.of(state)).getFirst());
    }
  }

  /// Compares the invariants and the constraints in some states, and all their steps.
  ///
  /// @param isExpanded whether a search computes the steps of a state
  public void states(List<Value> states, Predicate<Value> isExpanded) {
    values(states);
    var expanded = new LinkedHashMap<Value, Set<Transition>>();
    states.stream()
        .filter(isExpanded)
        .forEach(state ->
            own.steps(state).ifPresent(it -> expanded.put(state, new LinkedHashSet<>(it))));
    var ofTlc = inBatches(List.copyOf(expanded.keySet()), this::stepsOfTlc).iterator();
    expanded.forEach((state, steps) -> requireSameSteps(state, steps, ofTlc.next()));
    expanded.forEach((state, steps) -> properties(state, targets(steps.stream())));
    // No sample has the states beyond the constraints, but the invariants must hold there too.
    values(targets(expanded.values().stream().flatMap(Set::stream).filter(Transition::isCutOff)));
  }

  /// Compares each `PROPERTY` on the steps from a state, or without `from` in one initial state.
  public void properties(@Nullable Value from, List<Value> targets) {
    byNames(targets, it -> own.properties(from, it))
        .forEach((names, group) -> {
          var violated = tlc.service().violatedByEach(names, from, keys(group)).iterator();
          group.forEach(
              it -> requireSameProperties(from, it.getKey(), it.getValue(), violated.next()));
        });
  }

  private void values(List<Value> states) {
    byNames(states, own::values)
        .forEach((names, group) -> {
          var rows = inBatches(keys(group), it -> tlc.service().valuesInEach(names, it)).iterator();
          for (var state : group) {
            var ofTlc = rows.next().iterator();
            state
                .getValue()
                .forEach((name, it) -> requireSame(state.getKey(), name, it, ofTlc.next()));
          }
        });
  }

  /// Groups states and their answers by the names of the formulas that have an answer.
  private static <T> Map<List<String>, List<Map.Entry<Value, Map<String, T>>>> byNames(
      List<Value> states, Function<Value, Map<String, T>> answers) {
    return states.stream()
        .map(it -> Map.entry(it, answers.apply(it)))
        .filter(it -> !it.getValue().isEmpty())
        .collect(
            groupingBy(it -> List.copyOf(it.getValue().keySet()), LinkedHashMap::new, toList()));
  }

  private static <T> List<Value> keys(List<Map.Entry<Value, T>> entries) {
    return entries.stream().map(Map.Entry::getKey).toList();
  }

  private static List<Value> targets(Stream<Transition> steps) {
    return steps.map(Transition::next).distinct().toList();
  }

  private static <T> List<T> inBatches(List<Value> states, Function<List<Value>, List<T>> request) {
    return states.stream()
        .gather(Gatherers.windowFixed(STATES_PER_REQUEST))
        .flatMap(it -> request.apply(it).stream())
        .toList();
  }

  private List<Set<Transition>> stepsOfTlc(List<Value> states) {
    return tlc.service().namedStepsWithoutHelpers(states).stream()
        .<Set<Transition>>map(
            it -> it.stream().map(Transition::of).collect(toCollection(LinkedHashSet::new)))
        .toList();
  }

  static void requireSameProperties(
      @Nullable Value from, Value to, Map<String, Boolean> truths, List<String> violated) {
    truths.forEach((name, holds) -> {
      if (holds == violated.contains(name)) {
        var subject = from == null ? name : name + " for the step to " + to;
        requireSame(from == null ? to : from, subject, holds, !holds);
      }
    });
  }

  private static void requireSameSteps(Value from, Set<Transition> steps, Set<Transition> ofTlc) {
    Optional<Transition> odd = onlyInOne(steps, ofTlc).findFirst();
    if (odd.isPresent()) {
      throw disagreement(from, odd.get().action(), steps, ofTlc);
    }
  }

  /// Returns the exception for an action of which the evaluator has `steps`, and TLC has others.
  public static Disagreement disagreement(
      Value from, ActionCall action, Set<Transition> steps, Set<Transition> ofTlc) {
    var call = NamedCall.of(action.name(), List.of(), action.parameters());
    return new Disagreement(
        from, call, describe(from, action, steps), describe(from, action, ofTlc));
  }

  /// Describes each step of an action by its changes.
  private static String describe(Value from, ActionCall action, Set<Transition> steps) {
    var texts = steps.stream().filter(it -> it.action().equals(action)).map(it -> it.text(from));
    return texts.sorted().reduce((first, second) -> first + " or " + second).orElse("no step");
  }

  private static <T> Stream<T> onlyInOne(Set<T> first, Set<T> second) {
    return Stream.concat(first.stream(), second.stream())
        .filter(it -> first.contains(it) != second.contains(it));
  }

  private static void requireSame(
      @Nullable Value state, String subject, boolean own, boolean ofTlc) {
    requireSame(state, subject, Value.of(own), Value.of(ofTlc));
  }

  private static void requireSame(@Nullable Value state, String subject, Value own, Value ofTlc) {
    if (!own.equals(ofTlc)) {
      throw new Disagreement(state, subject, own, ofTlc);
    }
  }
}
