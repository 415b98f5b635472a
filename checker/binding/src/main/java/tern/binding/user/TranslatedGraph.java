package tern.binding.user;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tern.checker.engine.Step;
import tern.engine.explore.StateGraph;
import tern.harness.StateMachine;
import tern.tla.trace.NamedCall;

/// An explored state graph, presented as a state machine whose states and events are TLA+ values.
/// This makes the graphs of different classes comparable. A fatal failure appears as a step that
/// leaves its state unchanged.
///
/// @param states the translated states, indexed by their numbers in `graph`
record TranslatedGraph(
    StateGraph<Object, Object> graph, List<Object> states, Map<Object, Integer> numbers)
    implements StateMachine<Object, Object> {

  /// The text that [Object#toString] gives for an object or an array.
  private static final Pattern HASHED =
      Pattern.compile("(?<![\\w.$])(\\[*+[\\w.$]++;?)@\\p{XDigit}+");

  static TranslatedGraph of(StateGraph<Object, Object> graph) {
    var states = new ArrayList<Object>();
    var numbers = new HashMap<Object, Integer>();
    for (int number = 0; number < graph.size(); number++) {
      var state = UserSteps.stateInDiff(graph.state(number));
      requireText(state, graph.state(number));
      states.add(state);
      numbers.put(state, number);
    }
    var translated = new TranslatedGraph(graph, states, numbers);
    translated.requireFaithful();
    return translated;
  }

  /// Throws an [IllegalArgumentException] if a translation shows a part of `original` by its hash,
  /// since different values could then look the same.
  private static void requireText(Object translation, Object original) {
    var hashed = HASHED.matcher(translation.toString());
    while (hashed.find()) {
      var type = hashed.group(1);
      boolean isArray = type.startsWith("[");
      if (isArray
          || original.getClass().getResource("/" + type.replace('.', '/') + ".class") != null) {
        throw new IllegalArgumentException(
            "cannot compare values of %s: make them records, or give them a toString that shows their fields"
                .formatted(type));
      }
    }
  }

  /// Throws an [IllegalArgumentException] if two states have one translation but different steps,
  /// since the translated graph would lack the steps of one of them.
  private void requireFaithful() {
    for (int number = 0; number < states.size(); number++) {
      int kept = numbers.getOrDefault(states.get(number), number);
      if (kept != number && !Set.copyOf(stepsAt(number)).equals(Set.copyOf(stepsAt(kept)))) {
        throw new IllegalArgumentException(
            "two states with different steps are both shown as %s: make the state a record that includes every node, channel and budget, with a List wherever the order matters"
                .formatted(states.get(number)));
      }
    }
  }

  @Override
  public Object initial() {
    return states.getFirst();
  }

  @Override
  public List<Object> initialStates() {
    return states.subList(0, graph.starts());
  }

  @Override
  public List<Step<Object, Object>> steps(Object state) {
    return stepsAt(numbers.getOrDefault(state, StateGraph.INITIAL));
  }

  private List<Step<Object, Object>> stepsAt(int number) {
    var steps = new ArrayList<Step<Object, Object>>();
    graph.forEachStep(
        number,
        (event, successor) -> {
          var call = UserSteps.call(event, UserSteps.DIFF_NAMES);
          requireText(call, event);
          steps.add(new Step<>(call, states.get(successor)));
        });
    if (steps.isEmpty() && !graph.failures().isEmpty()) {
      var cursor = graph.cursor();
      cursor.go(number);
      cursor.forEachStep((_, _, _) -> {});
      if (cursor.failure() != null) {
        steps.add(
            new Step<>(new NamedCall("fatal failure " + cursor.failure()), states.get(number)));
      }
    }
    return steps;
  }

  @Override
  public String action(Object event) {
    return ((NamedCall) event).action();
  }
}
