package tern.tla.eval.code;

import java.util.ArrayList;
import java.util.List;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;

/// The expressions that list, apply and update functions, and so also records and tuples.
public final class Functions {
  private Functions() {}

  public static Expr tuple(List<Expr> items) {
    return new Listed(SetVal.oneTo(items.size()), Expr.array(items));
  }

  /// Returns `function[key]`, as a path if possible.
  public static Expr apply(Expr function, Expr key) {
    boolean isPlain = key instanceof Path || (key instanceof Constant it && it.value.isConcrete());
    return function instanceof Path path && isPlain ? path.member(key) : new Apply(function, key);
  }

  /// Returns `[function EXCEPT !path = value]`, in whose value `old` stands for `@`.
  public static Expr except(Expr function, List<Expr> path, Path.Local old, Expr value) {
    List<Expr> parts = new ArrayList<>();
    // Only the result of the last update is worth a memo.
    parts.add(function instanceof Memo memo && memo.body instanceof Except ? memo.body : function);
    parts.addAll(path);
    Inputs inputs = Inputs.of(Expr.array(parts)).and(value.inputs().outside(List.of(old)));
    parts.add(value);
    return new Except(old, inputs, Expr.array(parts));
  }

  static boolean isAlwaysConcrete(Expr expr) {
    return expr instanceof Listed || expr instanceof Except;
  }

  /// A tuple or a record, with an expression for each key.
  static final class Listed extends Expr {
    private final SetVal keys;

    Listed(SetVal keys, Expr... results) {
      super(ALLOCATION, results);
      this.keys = keys;
    }

    boolean isTuple() {
      return keys.isOneToN();
    }

    @Override
    public Val eval(Env env) {
      Val[] results = new Val[parts.length];
      for (int i = 0; i < results.length; i++) {
        results[i] = parts[i].eval(env).concrete();
      }
      return new FunVal(keys, results);
    }
  }

  private static final class Apply extends Expr {
    private final Expr function = parts[0];
    private final Expr key = parts[1];

    Apply(Expr function, Expr key) {
      super(2, function, key);
    }

    @Override
    public Val eval(Env env) {
      return function.eval(env).apply(key.eval(env));
    }
  }

  /// Its parts are the function, the keys of the path, and the new value. A key outside the domain
  /// is left to TLC, which warns of it.
  private static final class Except extends Expr {
    private final Path.Local old;

    Except(Path.Local old, Inputs inputs, Expr... parts) {
      super(2 * ALLOCATION, inputs, parts);
      this.old = old;
    }

    @Override
    public Val eval(Env env) {
      return update(parts[0].eval(env), 1, env);
    }

    /// Returns `value` with the update applied, from the key `parts[depth]` on.
    private Val update(Val value, int depth, Env env) {
      if (depth == parts.length - 1) {
        return parts[depth].eval(env.with(old, value)).concrete();
      }
      FunVal function = value.function();
      int index = function.indexOf(parts[depth].eval(env));
      return function.with(index, update(function.result(index), depth + 1, env));
    }
  }
}
