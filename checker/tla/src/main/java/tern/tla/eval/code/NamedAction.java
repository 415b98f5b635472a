package tern.tla.eval.code;

import java.util.List;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;
import tern.tla.wire.StepDetail;

/// A call that may name the steps that satisfy it. A step is named after the outermost action that
/// it calls, or else after the innermost group of actions.
public final class NamedAction extends Expr {
  final String name;

  /// The tuple of the name and the arguments.
  final Expr event;

  final boolean isGroup;
  final Expr body;

  /// @param primed the primed variables. Even a constant body must remain part of the search.
  public NamedAction(
      String name, Expr event, boolean isGroup, Expr body, List<Path.Variable> primed) {
    super(body.cost(), Inputs.of(body, event, primed.isEmpty() ? body : primed.getFirst()));
    this.name = name;
    this.event = event;
    this.isGroup = isGroup;
    this.body = body;
  }

  /// Returns the event with these items. It leaves a huge set to TLC, which shows only its text.
  public static Expr event(List<Expr> items) {
    return Library.unary(
        LOOP, Functions.tuple(items), it -> requireSmallSets((FunVal) it.concrete()));
  }

  private static Val requireSmallSets(FunVal event) {
    for (int i = 0; i < event.size(); i++) {
      if (event.result(i) instanceof SetVal set && set.size() > StepDetail.MAX_SET_SIZE) {
        throw new Undefined("a huge set as the argument of an action");
      }
    }
    return event;
  }

  @Override
  public Val eval(Env env) {
    return body.eval(env);
  }

  @Override
  public boolean test(Env env) {
    return body.test(env);
  }
}
