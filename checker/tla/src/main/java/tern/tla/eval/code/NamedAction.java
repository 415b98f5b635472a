package tern.tla.eval.code;

import tern.tla.eval.value.Val;

/// A call that may name the steps that satisfy it. A step is named after the outermost action that
/// it calls, or else after the innermost group of actions.
public final class NamedAction extends Expr {
  final String name;

  /// The tuple of the name and the arguments.
  final Expr event;

  final boolean isGroup;
  final Expr body;

  public NamedAction(String name, Expr event, boolean isGroup, Expr body) {
    super(body.cost(), body.inputs());
    this.name = name;
    this.event = event;
    this.isGroup = isGroup;
    this.body = body;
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
