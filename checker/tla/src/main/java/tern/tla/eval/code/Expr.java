package tern.tla.eval.code;

import java.util.List;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.Val;

/// A translated expression.
public abstract class Expr {
  /// The rough cost of building a small value, in reads of a name.
  static final int ALLOCATION = 12;

  /// The rough cost of a loop or a call, without its body.
  static final int LOOP = 40;

  private static final int MAX_COST = 1 << 20;

  final Expr[] parts;
  private final Inputs inputs;
  private final int cost;

  Expr(int ownCost, Expr... parts) {
    this(ownCost, Inputs.of(parts), parts);
  }

  Expr(int ownCost, Inputs inputs, Expr... parts) {
    long total = ownCost;
    for (Expr part : parts) {
      total += part.cost;
    }
    this.parts = parts.clone();
    this.inputs = inputs;
    this.cost = (int) Math.min(total, MAX_COST);
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] instanceof Memo memo && memo.inputs().isSameAs(inputs)) {
        this.parts[i] = memo.body; // this expression's own memo answers first
      }
    }
  }

  public abstract Val eval(Env env);

  public boolean test(Env env) {
    return eval(env).truth();
  }

  /// Returns the number of the value in the pool.
  public int number(Env env) {
    return env.frame.pool.number(eval(env));
  }

  /// Returns all that the value depends on.
  public Inputs inputs() {
    return inputs;
  }

  /// Returns a rough estimate of the work, by which memos are placed.
  public final int cost() {
    return cost;
  }

  /// Returns this expression without any cache around it.
  Expr bare() {
    return this;
  }

  /// Binds a parameter to this expression, which is evaluated in `scope` only if it is used.
  Env passAs(Path.Local parameter, Env scope, Env rest) {
    return rest.withPending(parameter, this, scope);
  }

  final Val[] evalParts(Env env) {
    Val[] values = new Val[parts.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = parts[i].eval(env);
    }
    return values;
  }

  static Expr[] array(List<Expr> list) {
    return list.toArray(new Expr[0]);
  }

  /// An expression whose value is a boolean.
  abstract static class Test extends Expr {
    Test(int ownCost, Expr... parts) {
      super(ownCost, parts);
    }

    Test(int ownCost, Inputs inputs, Expr... parts) {
      super(ownCost, inputs, parts);
    }

    @Override
    public final Val eval(Env env) {
      return Atom.of(test(env));
    }

    @Override
    public abstract boolean test(Env env);
  }
}
