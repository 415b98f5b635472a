package tern.engine.liveness;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// A state machine that counts from 0 to `last` and then returns to 0. Only `last` is quiescent.
record Line(int last) implements StateMachine<Integer, Integer> {
  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, Integer>> steps(Integer state) {
    return List.of(new Step<>(1, state == last ? 0 : state + 1));
  }

  @Override
  public boolean isQuiet(Integer state) {
    return state == last;
  }

  @Override
  public String action(Integer step) {
    return "Go";
  }
}
