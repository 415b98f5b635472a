package tern.tla.eval.code;

import java.util.IdentityHashMap;

/// Rewrites the guards of actions so that they fail wherever TLC would. In an action, TLC evaluates
/// every disjunct, even after a true one. So `x = None \/ x.round > 0` fails as a guard, although
/// it works in an invariant.
@SuppressWarnings("ReferenceEquality") // an unchanged expression keeps its memo
final class Guards {
  private final Caches caches;
  private final IdentityHashMap<Expr, Expr> known = new IdentityHashMap<>();

  Guards(Caches caches) {
    this.caches = caches;
  }

  /// Returns a formula with the same truth value, whose disjunctions do not stop early.
  Expr exhaustive(Expr guard) {
    Expr result = known.get(guard);
    if (result == null) {
      Expr rewritten = rewrite(guard.bare());
      result = rewritten == guard.bare() ? guard : caches.around(rewritten);
      known.put(guard, result);
    }
    return result;
  }

  private Expr rewrite(Expr formula) {
    return switch (formula) {
      case Logic.Or it -> new Logic.Or(/* isExhaustive= */ true, all(it.parts));
      case Loops.Quantifier it when it.isExists || changes(it.body) ->
          new Loops.Quantifier(
              it.isExists,
              /* isExhaustive= */ it.isExists,
              new Loops.Range(it.name, it.set),
              exhaustive(it.body));
      case Logic.And it when changes(it.parts) -> new Logic.And(all(it.parts));
      case Logic.If it when changes(it.then, it.otherwise) ->
          new Logic.If(it.condition, exhaustive(it.then), exhaustive(it.otherwise));
      case Shared.Let it when changes(it.body) -> it.shared.bindIn(exhaustive(it.body));
      default -> formula;
    };
  }

  private boolean changes(Expr... formulas) {
    for (Expr formula : formulas) {
      if (exhaustive(formula) != formula) {
        return true;
      }
    }
    return false;
  }

  private Expr[] all(Expr[] formulas) {
    Expr[] results = new Expr[formulas.length];
    for (int i = 0; i < results.length; i++) {
      results[i] = exhaustive(formulas[i]);
    }
    return results;
  }
}
