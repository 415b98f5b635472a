package tern.tla.eval.code;

import tern.tla.eval.value.Atom;
import tern.tla.eval.value.Val;

/// A value that is known at translation. All threads must be able to share it.
public final class Constant extends Expr {
  public static final Constant TRUE = new Constant(Atom.TRUE);
  public static final Constant FALSE = new Constant(Atom.FALSE);

  final Val value;

  public Constant(Val value) {
    super(0);
    this.value = value;
  }

  /// Whether an expression is known to have this truth value.
  @SuppressWarnings("ReferenceEquality") // there are only two booleans
  public static boolean is(boolean truth, Expr expr) {
    return expr instanceof Constant constant && constant.value == Atom.of(truth);
  }

  public Val value() {
    return value;
  }

  @Override
  public Val eval(Env env) {
    return value;
  }

  @Override
  Env passAs(Path.Local parameter, Env scope, Env rest) {
    return rest.with(parameter, value);
  }
}
