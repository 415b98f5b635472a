package tern.tla.eval.code;

import tern.tla.eval.value.Atom;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;
import tern.tla.formula.Primitive;

/// The operators on two integers. As in TLC, these have 32 bits, and an overflow is an error.
final class Integers {
  private Integers() {}

  static final class Arithmetic extends Expr {
    private final Primitive operator;
    private final Expr left = parts[0];
    private final Expr right = parts[1];

    Arithmetic(Primitive operator, Expr left, Expr right) {
      super(1, left, right);
      this.operator = operator;
    }

    @Override
    public Val eval(Env env) {
      int a = left.eval(env).integer();
      int b = right.eval(env).integer();
      return Atom.of(
          switch (operator) {
            case PLUS -> Math.addExact(a, b);
            case MINUS -> Math.subtractExact(a, b);
            case TIMES -> Math.multiplyExact(a, b);
            case DIV -> Math.floorDiv(a, atLeast(1, b));
            case MOD -> Math.floorMod(a, atLeast(1, b));
            case POWER -> Math.powExact(a, atLeast(a == 0 ? 1 : 0, b));
            default -> throw new IllegalStateException(operator + " is not arithmetic");
          });
    }

    private static int atLeast(int least, int operand) {
      if (operand < least) {
        throw new Undefined("a divisor or an exponent that is too small");
      }
      return operand;
    }
  }

  static final class Comparison extends Expr.Test {
    private final Primitive operator;
    private final Expr left = parts[0];
    private final Expr right = parts[1];

    Comparison(Primitive operator, Expr left, Expr right) {
      super(1, left, right);
      this.operator = operator;
    }

    @Override
    public boolean test(Env env) {
      int a = left.eval(env).integer();
      int b = right.eval(env).integer();
      return switch (operator) {
        case LESS -> a < b;
        case AT_MOST -> a <= b;
        case GREATER -> a > b;
        case AT_LEAST -> a >= b;
        default -> throw new IllegalStateException(operator + " is no comparison");
      };
    }
  }
}
