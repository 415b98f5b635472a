package tern.harness;

import java.util.List;
import java.util.function.Function;
import tern.checker.engine.Step;

/// A state machine whose steps come from a function.
public record Machine<S>(S initial, Function<S, List<Step<S, Object>>> next)
    implements StateMachine<S, Object> {
  @Override
  public List<Step<S, Object>> steps(S state) {
    return next.apply(state);
  }

  /// Returns one step, `Go`, to `state`.
  public static <S> List<Step<S, Object>> go(S state) {
    return List.of(new Step<>("Go", state));
  }
}
