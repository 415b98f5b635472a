package tern.tla.eval;

import tern.tla.eval.code.Expr;

/// A translated formula, which an [Evaluator] of the same spec can evaluate.
public final class Code {
  final Expr expr;
  private final long variables;

  Code(Expr expr) {
    this.expr = expr;
    this.variables = expr.inputs().variables();
  }

  /// Returns the variables that the formula may read, as a set of bits.
  public long variables() {
    return variables;
  }
}
