package tern.tla.eval.code;

import java.util.List;
import tern.tla.eval.value.Order;
import tern.tla.eval.value.Sets;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// The connectives and the basic relations.
public final class Logic {
  private Logic() {}

  public static Expr and(List<Expr> parts) {
    return new And(Expr.array(parts));
  }

  public static Expr or(List<Expr> parts) {
    return new Or(/* isExhaustive= */ false, Expr.array(parts));
  }

  static Expr attempt(Expr formula) {
    return new Expr.Test(1, formula) {
      @Override
      public boolean test(Env env) {
        try {
          return parts[0].test(env);
        } catch (Undefined | ArithmeticException failure) {
          if (env.frame.isOutOfWork()) {
            throw failure;
          }
          return false;
        }
      }
    };
  }

  public static Expr not(Expr formula) {
    return new Not(formula);
  }

  public static Expr choice(Expr condition, Expr then, Expr otherwise) {
    return new If(condition, then, otherwise);
  }

  /// Returns `UNCHANGED e`, given `e` and `e'`. Each item of a tuple gets its own equation, so that
  /// a variable among them is assigned.
  public static Expr unchanged(Expr before, Expr after) {
    if (before.bare() instanceof Functions.Listed old
        && after.bare() instanceof Functions.Listed next
        && old.isTuple()) {
      Expr[] items = new Expr[old.parts.length];
      for (int i = 0; i < items.length; i++) {
        items[i] = unchanged(old.parts[i], next.parts[i]);
      }
      return new And(items);
    }
    return new Equal(after, before);
  }

  static final class And extends Expr.Test {
    And(Expr... parts) {
      super(0, parts);
    }

    @Override
    public boolean test(Env env) {
      for (Expr part : parts) {
        if (!part.test(env)) {
          return false;
        }
      }
      return true;
    }
  }

  static final class Or extends Expr.Test {
    /// Whether the disjuncts after a true one are evaluated too, in case one of them fails.
    private final boolean isExhaustive;

    Or(boolean isExhaustive, Expr... parts) {
      super(0, parts);
      this.isExhaustive = isExhaustive;
    }

    @Override
    public boolean test(Env env) {
      boolean isTrue = false;
      for (int i = 0; i < parts.length && (isExhaustive || !isTrue); i++) {
        isTrue |= parts[i].test(env);
      }
      return isTrue;
    }
  }

  static final class Not extends Expr.Test {
    private final Expr formula = parts[0];

    Not(Expr formula) {
      super(0, formula);
    }

    @Override
    public boolean test(Env env) {
      return !formula.test(env);
    }
  }

  static final class If extends Expr {
    final Expr condition = parts[0];
    final Expr then = parts[1];
    final Expr otherwise = parts[2];

    If(Expr condition, Expr then, Expr otherwise) {
      super(1, condition, then, otherwise);
    }

    @Override
    public Val eval(Env env) {
      return (condition.test(env) ? then : otherwise).eval(env);
    }

    @Override
    public boolean test(Env env) {
      return (condition.test(env) ? then : otherwise).test(env);
    }

    @Override
    public int number(Env env) {
      return (condition.test(env) ? then : otherwise).number(env);
    }
  }

  static final class Equal extends Expr.Test {
    final Expr left = parts[0];
    final Expr right = parts[1];

    Equal(Expr left, Expr right) {
      super(1, left, right);
    }

    @Override
    public boolean test(Env env) {
      return Order.equal(left.eval(env), right instanceof Constant it ? it.value : right.eval(env));
    }
  }

  static final class In extends Expr.Test {
    final Expr element = parts[0];
    final Expr set = parts[1];

    In(Expr element, Expr set) {
      super(set instanceof Constant ? 3 : 2 * ALLOCATION, element, set);
    }

    @Override
    public boolean test(Env env) {
      Val value = element.eval(env);
      return set.eval(env).contains(value);
    }
  }

  static final class SubsetOf extends Expr.Test {
    SubsetOf(Expr some, Expr all) {
      super(LOOP, some, all);
    }

    @Override
    public boolean test(Env env) {
      return Sets.isSubset(parts[0].eval(env), parts[1].eval(env));
    }
  }
}
