package tern.tla.eval.code;

import tern.tla.eval.value.Val;

/// An argument or a `LET` definition that is evaluated at most once, at its first use. Its inputs
/// are those of its code, so a memo around it never evaluates it in advance.
public final class Shared extends Expr {
  private final Path.Local name = Path.Local.parameter();
  private final Expr code;

  public Shared(Expr code) {
    super(Math.min(code.cost(), ALLOCATION), code.inputs());
    this.code = code;
  }

  /// Returns an expression in which this one may be used.
  public Expr bindIn(Expr body) {
    return new Let(this, body);
  }

  @Override
  public Val eval(Env env) {
    return env.find(name).force();
  }

  @Override
  Expr bare() {
    return code.bare();
  }

  Env bind(Env env) {
    return env.withPending(name, code, env);
  }

  static final class Let extends Expr {
    final Shared shared;
    final Expr body = parts[0];

    Let(Shared shared, Expr body) {
      super(shared.code.cost(), body);
      this.shared = shared;
    }

    @Override
    public Val eval(Env env) {
      return body.eval(shared.bind(env));
    }

    @Override
    public boolean test(Env env) {
      return body.test(shared.bind(env));
    }
  }
}
