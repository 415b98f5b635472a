package tern.tla.child.patch;

import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.value.impl.IntValue;

/// The [repairs][TlcPatches] of TLC's arithmetic.
public final class NumberRepairs {
  private NumberRepairs() {}

  /// `\div` rounds down, and is defined only for a positive divisor (issue 721).
  public static IntValue quotient(IntValue wrong, IntValue dividend, IntValue divisor) {
    if (divisor.val < 0) {
      throw new EvalException(
          EC.TLC_MODULE_ARGUMENT_ERROR,
          new String[] {"second", "\\div", "positive number", divisor.toString()});
    }
    return IntValue.gen(Math.floorDiv(dividend.val, divisor.val));
  }

  /// Issue 1433: a bag's count and an interval's element must not overflow.
  public static int sum(int one, int other) {
    if ((long) one + other != one + other) {
      throw new EvalException(EC.TLC_MODULE_OVERFLOW, one + "+" + other);
    }
    return one + other;
  }
}
