package tern.tla.child.patch;

import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/// The [repairs][TlcPatches] of TLC's strings. TLC has no characters, so it must refuse to take or
/// add one (issue 512). It would confuse a character with a string.
public final class StringRepairs {
  private StringRepairs() {}

  public static Value head(Value result, Value sequence) {
    return unlessString("Head", result, sequence);
  }

  public static Value append(Value result, Value sequence) {
    return unlessString("Append", result, sequence);
  }

  private static Value unlessString(String operator, Value result, Value sequence) {
    if (sequence instanceof StringValue) {
      throw new EvalException(
          EC.TLC_MODULE_APPLYING_TO_WRONG_VALUE,
          new String[] {operator, "a tuple; for a string, use SubSeq or \\o", sequence.toString()});
    }
    return result;
  }
}
