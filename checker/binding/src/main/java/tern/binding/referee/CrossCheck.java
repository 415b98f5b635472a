package tern.binding.referee;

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
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.referee.EvaluatorAlone.Transition;
import tern.binding.spec.SpecSafety;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Path;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;
import tern.tla.load.SpecEvaluator;
import tern.tla.trace.NamedCall;

/// Asks TLC the questions that the evaluator answers. A question that the evaluator leaves to TLC
/// needs no second opinion. Each method may throw a [Disagreement], or TLC's own exception.
record CrossCheck(SpecEvaluator tlc, EvaluatorAlone own) {
  private static final int STATES_PER_REQUEST = 64;

  /// The evaluator and TLC have different answers.
  static final class Disagreement extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Creates the exception for an action or a formula, which is the `subject`.
    Disagreement(@Nullable Value state, Object subject, Object ofEvaluator, Object ofTlc) {
      super(
          "Tern's evaluator and TLC differ on %s%s: the evaluator gives %s, and TLC gives %s"
              .formatted(
                  subject, state == null ? "" : " in the state " + state, ofEvaluator, ofTlc));
    }
  }

  /// Compares the assumptions, which TLC has found true as it loaded the spec.
  void assumptions() {
    requireSame(/* state= */ null, "an ASSUME", own.acceptsAssumptions(), true);
  }

  void initialStates(List<SpecState> starts) {
    var ofEvaluator = new LinkedHashSet<>(starts.stream().map(SpecState::variables).toList());
    var ofTlc = new LinkedHashSet<>(tlc.service().initialStates());
    for (var state : onlyInOne(ofEvaluator, ofTlc).toList()) {
      requireSame(
          state, "the initial predicate", ofEvaluator.contains(state), ofTlc.contains(state));
    }
  }

  /// Requires that TLC allows each step of a trace.
  void trace(Path<SpecState, NamedCall> path) {
    var ownSteps =
        IntStream.range(0, path.length())
            .filter(it -> own.steps(path.state(it).variables()).isPresent())
            .boxed()
            .toList();
    var sources = ownSteps.stream().map(it -> path.state(it).variables()).toList();
    var ofTlc = inBatches(sources, this::stepsOfTlc).iterator();
    for (int i : ownSteps) {
      var step = path.steps().get(i);
      var taken = new Transition(step.event(), step.next().variables(), /* isCutOff= */ false);
      var allowed = ofTlc.next();
      if (allowed.stream().noneMatch(taken::isSameStep)) {
        throw disagreement(path.state(i).variables(), step.event(), Set.of(taken), allowed);
      }
    }
  }

  /// Requires that TLC also finds a property violated at the end of a trace.
  void violation(String name, Path<SpecState, NamedCall> path) {
    var last = path.last().variables();
    boolean isOfStart = name.endsWith(SpecSafety.INITIALLY) || path.length() == 0;
    var from = isOfStart ? null : path.state(path.length() - 1).variables();
    var property = name.replace(SpecSafety.INITIALLY, "");
    if (own.properties(from, last).containsKey(property)) {
      var violated = tlc.service().violatedBy(List.of(property), from, last);
      requireSameProperties(from, last, Map.of(property, false), violated);
    } else {
      violation(name, last);
    }
  }

  /// Requires that TLC also finds a state to violate an invariant, or to be a deadlock.
  void violation(String name, Value state) {
    if (tlc.invariants().contains(name) && own.values(state).containsKey(name)) {
      var value = tlc.service().values(List.of(name), state).getFirst();
      requireSame(state, name, Value.of(false), value);
    } else if (name.equals("NoDeadlock") && own.steps(state).isPresent()) {
      requireSameSteps(state, Set.of(), stepsOfTlc(List.of(state)).getFirst());
    }
  }

  /// Compares the invariants and the constraints in some states, and all their steps.
  void states(List<Value> states) {
    values(states);
    var expanded = new LinkedHashMap<Value, Set<Transition>>();
    states.stream()
        .filter(own::isExpanded)
        .forEach(state -> own.steps(state).ifPresent(it -> expanded.put(state, it)));
    var ofTlc = inBatches(List.copyOf(expanded.keySet()), this::stepsOfTlc).iterator();
    expanded.forEach((state, steps) -> requireSameSteps(state, steps, ofTlc.next()));
    expanded.forEach((state, steps) -> properties(state, targets(steps.stream())));
    // No sample has the states beyond the constraints, but the invariants must hold there too.
    values(targets(expanded.values().stream().flatMap(Set::stream).filter(Transition::isCutOff)));
  }

  /// Compares each `PROPERTY` on the steps from a state, or without `from` in one initial state.
  void properties(@Nullable Value from, List<Value> targets) {
    byNames(targets, it -> own.properties(from, it))
        .forEach((names, group) -> {
          var violated = tlc.service().violatedByEach(names, from, keys(group)).iterator();
          group.forEach(
              it -> requireSameProperties(from, it.getKey(), it.getValue(), violated.next()));
        });
  }

  /// Requires that a search has had the answers on which TLC has just agreed in one of its states.
  /// The search has had other memos, so a fault in these would otherwise go unnoticed.
  void search(StateGraph<Object, Object> graph, int number) {
    var state = ((SpecState) graph.state(number)).variables();
    requireKnown(graph, state, own.values(state));
    var steps = own.steps(state).orElse(Set.of());
    Set<Transition> stored = steps.isEmpty() ? Set.of() : storedSteps(graph, number);
    for (var step : steps) {
      if (step.isCutOff()) {
        requireKnown(graph, step.next(), own.values(step.next()));
      } else if (!stored.contains(step)) {
        throw disagreement(state, step.action(), stored, steps);
      }
      var truths = new LinkedHashMap<String, Value>();
      own.properties(state, step.next()).forEach((name, it) -> truths.put(name, Value.of(it)));
      requireKnown(graph, state, truths);
    }
  }

  /// Returns the steps from a state, up to the first whose successor the graph lacks.
  private static Set<Transition> storedSteps(StateGraph<Object, Object> graph, int number) {
    var steps = new LinkedHashSet<Transition>();
    try {
      graph.forEachStep(
          number,
          (action, next) -> {
            var state = ((SpecState) graph.state(next)).variables();
            steps.add(new Transition((NamedCall) action, state, /* isCutOff= */ false));
          });
    } catch (InvalidProtocolException ignored) {
      // The caller reports that step.
    }
    return steps;
  }

  /// Requires that a search has found each property violated that is false in a state.
  private static void requireKnown(
      StateGraph<Object, Object> graph, Value state, Map<String, Value> values) {
    if (values.containsValue(Value.of(false))) {
      for (var verdict : graph.verdicts()) {
        if (verdict.holds() && verdict.kind() != Question.Kind.REACH) {
          var truth = values.getOrDefault(verdict.name(), Value.of(true));
          requireSame(state, verdict.name(), Value.of(true), truth);
        }
      }
    }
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

  private static void requireSameProperties(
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

  private static Disagreement disagreement(
      Value from, NamedCall action, Set<Transition> steps, Set<Transition> ofTlc) {
    return new Disagreement(
        from, action, describe(from, action, steps), describe(from, action, ofTlc));
  }

  /// Describes each step of an action by its changes.
  private static String describe(Value from, NamedCall action, Set<Transition> steps) {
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
