package tern.tla.eval.code;

import java.util.List;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// An operator as an argument. Its own arguments are concrete values.
public final class Lambda extends Expr {
  private final List<Path.Local> parameters;
  private final Expr body;

  public Lambda(List<Path.Local> parameters, Expr body) {
    super(body.cost(), body.inputs().outside(parameters));
    this.parameters = List.copyOf(parameters);
    this.body = body;
  }

  /// Returns a call of the operator that a parameter holds.
  public static Expr callOf(Path.Local operator, List<Expr> arguments) {
    Expr[] operands = array(arguments);
    return new Expr(LOOP, Inputs.of(operands).and(operator.inputs()), operands) {
      @Override
      public Val eval(Env env) {
        Env entry = env.find(operator);
        return ((Lambda) entry.code()).call(entry.scope(), evalParts(env));
      }
    };
  }

  Val call(Env scope, Val... arguments) {
    scope.frame.tick();
    Env env = scope;
    for (int i = 0; i < arguments.length; i++) {
      env = env.with(parameters.get(i), arguments[i].concrete());
    }
    return body.eval(env);
  }

  @Override
  public Val eval(Env env) {
    throw new Undefined("an operator in place of a value");
  }
}
