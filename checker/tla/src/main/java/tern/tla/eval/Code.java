package tern.tla.eval;

import tern.tla.eval.code.Expr;

/// A translated formula, which an [Evaluator] of the same spec can evaluate.
public final class Code {
  final Expr expr;

  Code(Expr expr) {
    this.expr = expr;
  }
}
