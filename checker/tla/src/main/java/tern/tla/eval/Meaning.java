package tern.tla.eval;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.code.Expr;
import tern.tla.eval.code.Path;
import tern.tla.eval.code.Shared;
import tern.tla.formula.Formula;
import tern.tla.formula.Symbol;

/// What a name stands for during translation.
sealed interface Meaning {
  /// A bound name, whose value is the same with and without a prime.
  record Fixed(Expr code) implements Meaning {}

  /// An operator that is passed as an argument, with the place where it is written.
  record Closure(Symbol operator, Scope scope) implements Meaning {}

  /// A parameter of an operator that is not inlined. Its argument is translated for only one side
  /// of a step.
  record Parameter(Path.Local name, int arity, boolean isPrimed) implements Meaning {}

  /// An argument, a substitution, or a `LET` definition without parameters. It is translated where
  /// it is used, since that may be under a prime.
  final class Argument implements Meaning {
    final Formula formula;
    final Scope scope;

    /// The translations in its own scope, and on the other side of a step.
    @Nullable Expr code;

    @Nullable Expr otherCode;

    /// The cell through which its uses share one evaluation, if it has any.
    @Nullable Shared shared;

    /// Whether it is too late to add such a cell.
    boolean isBound;

    Argument(Formula formula, Scope scope) {
      this.formula = formula;
      this.scope = scope;
    }
  }

  /// A `LET` definition with parameters.
  final class LocalOperator implements Meaning {
    final Map<Object, Object> translations = new HashMap<>();
    private @Nullable Scope scope;

    /// Sets the scope of the body, which contains this meaning itself.
    void defineIn(Scope itsScope) {
      scope = itsScope;
    }

    Scope scope() {
      return Objects.requireNonNull(scope);
    }
  }
}
