package tern.tla.eval.code;

import java.util.List;
import tern.tla.eval.value.Val;

/// `e'`, evaluated as `e` in the state after a complete step. This serves an `e` with `ENABLED`,
/// whose own primes refer to a third state.
public final class InNextState extends Expr {
  private final Expr function;
  private final List<Path.Variable> primed;

  /// @param function a state function without local names
  public InNextState(Expr function, List<Path.Variable> primed) {
    super(function.cost(), Inputs.of(primed.toArray(new Expr[0])));
    this.function = function;
    this.primed = primed;
  }

  @Override
  public Val eval(Env env) {
    Frame frame = env.frame;
    int[] before = frame.now;
    int[] after = new int[before.length];
    for (int i = 0; i < after.length; i++) {
      after[i] = primed.get(i).number(env);
    }
    frame.now = after;
    try {
      return function.eval(env).concrete();
    } finally {
      frame.now = before;
    }
  }
}
