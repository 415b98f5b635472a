package tern.tla.eval.code;

import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// An expression that is left to TLC, if evaluation ever reaches it.
public final class Failure extends Expr {
  private final String reason;

  public Failure(String reason) {
    super(0);
    this.reason = reason;
  }

  @Override
  public Val eval(Env env) {
    throw new Undefined(reason);
  }
}
