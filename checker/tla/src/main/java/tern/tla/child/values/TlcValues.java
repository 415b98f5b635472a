package tern.tla.child.values;

import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tlc2.value.IValue;
import util.UniqueString;

/// Converts TLC's value objects to Tern's [Value]s, one at a time.
final class TlcValues {
  private TlcValues() {}

  /// Converts a value, and records its names in `names` unless that is null.
  static Value toValue(IValue value, @Nullable ModelValues names) {
    ByteWriter out = new ByteWriter();
    TlcEncoder encoder = new TlcEncoder();
    encoder.begin(out);
    encoder.write(value, names);
    return ValueDecoder.decode(out.toByteArray());
  }

  /// Converts a key from the domain of a TLA+ function to a `Value`. The key must have one of the
  /// types in which [TlcEncoder] caches keys: `UniqueString`, `String`, `Integer` or `Value`.
  static Value keyOf(Object key) {
    return switch (key) {
      case UniqueString string -> Value.of(string.toString());
      case String model -> Value.of(model);
      case Integer number -> Value.of(number);
      case Value value -> value;
      default -> throw new IllegalArgumentException("unsupported key of a function: " + key);
    };
  }
}
