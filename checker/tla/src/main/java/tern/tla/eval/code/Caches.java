package tern.tla.eval.code;

import org.jspecify.annotations.Nullable;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// Decides which expressions of a spec are cached, and how. Not thread-safe.
public final class Caches {
  /// The rough costs of looking into a memo, and of reading one of its keys.
  private static final int LOOKUP_COST = 8;

  private static final int KEY_COST = 3;

  /// The frame in which constants are evaluated during translation.
  private final Frame frame;

  private int count;

  public Caches(Pool pool, int width) {
    this.frame = new Frame(pool, width);
  }

  /// Returns a constant, a cache or the expression itself, whichever is likely to be fastest.
  @SuppressWarnings("ReferenceEquality")
  public Expr around(Expr expr) {
    if (expr instanceof Constant
        || expr instanceof Failure
        || expr instanceof Path
        || expr instanceof NamedAction
        || expr instanceof Lambda
        || expr.bare() != expr) {
      return expr;
    } else if (expr.inputs().isEmpty()) {
      Val value = isTrivial(expr) ? valueNow(expr) : null;
      return value != null && value.isConcrete() ? constant(value) : new Once(expr, count++);
    }
    int keys = Math.min(expr.inputs().paths.size(), Memo.MAX_KEYS);
    boolean pays = expr.cost() > LOOKUP_COST + KEY_COST * keys;
    return pays && expr.inputs().areKeys() ? new Memo(expr, count++) : expr;
  }

  public Constant constant(Val value) {
    return new Constant(frame.pool.share(value));
  }

  /// Whether an expression is so cheap that it does no harm to evaluate it in vain.
  private static boolean isTrivial(Expr expr) {
    for (Expr part : expr.parts) {
      if (!(part instanceof Constant)) {
        return false;
      }
    }
    return expr.cost() < Expr.LOOP;
  }

  /// Evaluates an expression at once. Returns null if it is not constant, or if that fails.
  public @Nullable Val valueNow(Expr expr) {
    try {
      return expr.inputs().isEmpty() ? expr.eval(frame.empty) : null;
    } catch (Undefined | ArithmeticException | StackOverflowError failure) {
      return null; // it fails again if a state needs it
    }
  }
}
