package tern.tla.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.StepName;
import tern.tla.eval.code.Caches;
import tern.tla.eval.code.Expr;
import tern.tla.eval.code.Functions;
import tern.tla.eval.code.NamedAction;
import tern.tla.eval.value.Pool;
import tern.tla.formula.Formula;
import tern.tla.formula.Symbol;
import tern.tla.wire.OperatorRole;

/// Marks the calls that name the steps of a spec, by the [roles][OperatorRole] of their operators.
final class StepNames {
  /// The name of a step that calls no action.
  static final String NEXT = "Next";

  private final Map<String, OperatorRole> roles;
  private final Pool pool;
  private final Caches caches;

  StepNames(Map<String, OperatorRole> roles, Pool pool, Caches caches) {
    this.roles = roles;
    this.pool = pool;
    this.caches = caches;
  }

  private @Nullable OperatorRole role(Formula.Call call) {
    return call.symbol() instanceof Symbol.Definition it ? roles.get(it.name()) : null;
  }

  boolean namesSteps(Formula.Call call) {
    return isAction(call) || role(call) == OperatorRole.GROUP_WITH_STEPS;
  }

  boolean isAction(Formula.Call call) {
    return role(call) == OperatorRole.ACTION;
  }

  static String nameOf(Formula.Call call) {
    return StepName.withoutInstance(call.writtenName());
  }

  Expr mark(Formula.Call call, List<Expr> arguments, Expr body) {
    return new NamedAction(nameOf(call), event(nameOf(call), arguments), !isAction(call), body);
  }

  /// Names the steps of an action that has no other name.
  Expr markByDefault(Expr action) {
    return new NamedAction(NEXT, event(NEXT, List.of()), /* isGroup= */ true, action);
  }

  private Expr event(String name, List<Expr> arguments) {
    List<Expr> items = new ArrayList<>(List.of(caches.constant(pool.label(name))));
    items.addAll(arguments);
    return caches.around(Functions.tuple(items));
  }
}
