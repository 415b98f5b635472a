package tlc2.overrides;

import tlc2.value.impl.IntValue;
import tlc2.value.impl.Value;

/// The Java overrides that `LibraryTest` puts into a jar. TLC looks for a class of this name.
public final class TLCOverrides implements ITLCOverrides {
  @Override
  public Class<?>[] get() {
    return new Class<?>[] {TLCOverrides.class};
  }

  @TLAPlusOperator(identifier = "Twice", module = "Packed", warn = false)
  public static Value twice(IntValue number) {
    return IntValue.gen(2 * number.val);
  }
}
