package tern.tla.eval;

import java.util.HashSet;
import java.util.Set;
import tern.tla.eval.Meaning.Argument;
import tern.tla.formula.Callers;
import tern.tla.formula.Formula;
import tern.tla.formula.Symbol;

/// Decides whether `ENABLED` keeps its meaning when an instance's variables are replaced.
///
/// `ENABLED` binds the primed variables before any substitution. So `ENABLED (x' = 0 /\ y' = 1)` is
/// true even in an instance in which both `x` and `y` stand for `z`.
final class Renaming {
  private Renaming() {}

  /// Whether the instances around an action only give another name to each variable, and the action
  /// cannot reach that variable in a second way.
  static boolean isPlain(Formula action, Scope scope, Calls calls) {
    Set<Symbol> renamed = new HashSet<>();
    for (var entry = scope.instance().names(); entry != null; entry = entry.rest()) {
      Object name = entry.symbol();
      boolean isPlain =
          switch (entry.meaning()) {
            case Argument it when isVariable(name) ->
                it.formula instanceof Formula.Call(var variable, _, _)
                    && isVariable(variable)
                    && renamed.add(variable)
                    && (variable.equals(name) || !new Callers(variable).include(action));
            case Argument it -> !calls.code(it).inputs().hasVariable();
            case Meaning.Closure it ->
                !(it.operator() instanceof Symbol.Definition operator) || operator.isConstant();
            default -> true;
          };
      if (!isPlain) {
        return false;
      }
    }
    return true;
  }

  private static boolean isVariable(Object symbol) {
    return symbol instanceof Symbol.Variable
        || (symbol instanceof Symbol.Local it && it.isVariable());
  }
}
