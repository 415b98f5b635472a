package tern.binding.referee;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.tlc.ActionCall;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;
import tern.tla.referee.CrossCheck;
import tern.tla.referee.Disagreement;
import tern.tla.referee.EvaluatorAlone;
import tern.tla.referee.Transition;
import tern.tla.trace.NamedCall;

/// Checks that a search has had the answers on which TLC and the evaluator have just agreed. The
/// search has had other memos, so a fault in these would otherwise go unnoticed.
record SearchCheck(EvaluatorAlone own, StateGraph<Object, Object> graph) {
  /// Throws a [Disagreement] if the search has had another answer in the state with this number.
  void state(int number) {
    var state = ((SpecState) graph.state(number)).variables();
    requireKnown(state, own.values(state));
    var steps = new LinkedHashSet<>(own.steps(state).orElse(List.of()));
    Set<Transition> stored = steps.isEmpty() ? Set.of() : storedSteps(number);
    for (var step : steps) {
      if (step.isCutOff()) {
        requireKnown(step.next(), own.values(step.next()));
      } else if (!stored.contains(step)) {
        throw CrossCheck.disagreement(state, step.action(), stored, steps);
      }
      var truths = new LinkedHashMap<String, Value>();
      own.properties(state, step.next()).forEach((name, it) -> truths.put(name, Value.of(it)));
      requireKnown(state, truths);
    }
  }

  /// Returns a step of the search in the form of the evaluator's.
  static Transition transition(Object event, Object next) {
    var call = (NamedCall) event;
    var action = new ActionCall(call.action(), List.copyOf(call.parameters().values()));
    return new Transition(action, ((SpecState) next).variables(), /* isCutOff= */ false);
  }

  /// Returns the steps from a state, up to the first whose successor the graph lacks.
  private Set<Transition> storedSteps(int number) {
    var steps = new LinkedHashSet<Transition>();
    try {
      graph.forEachStep(number, (action, next) -> steps.add(transition(action, graph.state(next))));
    } catch (InvalidProtocolException ignored) {
      // The caller reports that step.
    }
    return steps;
  }

  /// Requires that the search has found each property violated that is false in a state.
  private void requireKnown(Value state, Map<String, Value> values) {
    if (values.containsValue(Value.of(false))) {
      for (var verdict : graph.verdicts()) {
        var truth = values.getOrDefault(verdict.name(), Value.of(true));
        if (verdict.holds()
            && verdict.kind() != Question.Kind.REACH
            && !truth.equals(Value.of(true))) {
          throw new Disagreement(state, verdict.name(), Value.of(true), truth);
        }
      }
    }
  }
}
