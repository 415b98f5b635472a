package tern.engine.diff;

import java.util.List;
import java.util.Map;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// A state machine defined by a table that maps each state to its events and their successors. An
/// event's first letter is its action name.
record Blinker(Map<Integer, Map<String, Integer>> table) implements StateMachine<Integer, String> {
  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, String>> steps(Integer state) {
    return table.getOrDefault(state, Map.of()).entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> new Step<>(entry.getKey(), entry.getValue()))
        .toList();
  }

  @Override
  public String action(String event) {
    return event.substring(0, 1);
  }
}
