package tern.tla.child.patch;

import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.util.FP64;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/// The [repairs][TlcPatches] of TLC's strings.
public final class StringRepairs {
  /// Precedes the high bytes of a string in a fingerprint. No value begins with this byte.
  private static final char HIGH_BYTES = 0xff;

  private StringRepairs() {}

  /// Adds the high bytes of a string's characters to a fingerprint. TLC adds only the low ones, and
  /// so would merge states that differ in the others.
  public static long fingerprint(long result, String text) {
    int bits = 0;
    for (int i = 0; i < text.length(); i++) {
      bits |= text.charAt(i);
    }
    if (bits >> Byte.SIZE == 0) {
      return result;
    }
    long hash = FP64.Extend(result, HIGH_BYTES);
    for (int i = 0; i < text.length(); i++) {
      hash = FP64.Extend(hash, (char) (text.charAt(i) >> Byte.SIZE));
    }
    return hash;
  }

  public static Value head(Value result, Value sequence) {
    return unlessString("Head", result, sequence);
  }

  public static Value append(Value result, Value sequence) {
    return unlessString("Append", result, sequence);
  }

  /// Refuses to take a character from a string, or to add one (issue 512). TLC has no characters,
  /// and would confuse one with a string.
  private static Value unlessString(String operator, Value result, Value sequence) {
    if (sequence instanceof StringValue) {
      throw new EvalException(
          EC.TLC_MODULE_APPLYING_TO_WRONG_VALUE,
          new String[] {operator, "a tuple; for a string, use SubSeq or \\o", sequence.toString()});
    }
    return result;
  }
}
