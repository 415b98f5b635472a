package tern.tla.wire;

import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The optional parts of a reply to [RequestKind#EXPAND_DETAILED]. Each costs further evaluations.
///
/// @param helpers whether a chain of calls must go on below the action that names the step
/// @param choices whether a chain has the values that its actions bind with `\E`
/// @param enclosed whether a chain goes on inside `=>`, `\A`, `[A]_v` and `<<A>>_v`
public record StepDetail(boolean helpers, boolean choices, boolean enclosed) {
  /// The size of the largest set that counts as a parameter, and so is sent with every step.
  public static final int MAX_SET_SIZE = 10_000;

  public static final StepDetail NAMES =
      new StepDetail(/* helpers= */ false, /* choices= */ false, /* enclosed= */ false);
  public static final StepDetail HELPERS =
      new StepDetail(/* helpers= */ true, /* choices= */ false, /* enclosed= */ false);

  public void write(ByteWriter out) {
    out.writeBoolean(helpers);
    out.writeBoolean(choices);
    out.writeBoolean(enclosed);
  }

  public static StepDetail read(ByteReader in) {
    return new StepDetail(in.readBoolean(), in.readBoolean(), in.readBoolean());
  }
}
