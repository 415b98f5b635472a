package tern.checker.tlc.child;

import tern.checker.value.ByteWriter;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tlc2.value.IValue;
import util.UniqueString;

/// Converts single values of TLC to Tern's [Value]s.
final class TlcValues {
  private TlcValues() {}

  static Value toValue(IValue value) {
    ByteWriter out = new ByteWriter();
    TlcEncoder encoder = new TlcEncoder();
    encoder.begin(out);
    encoder.write(value);
    return ValueDecoder.decode(out.toByteArray());
  }

  /// Converts a function key from the form in which [TlcEncoder] caches it.
  static Value keyOf(Object key) {
    return switch (key) {
      case UniqueString string -> Value.of(string.toString());
      case Integer number -> Value.of(number);
      case Value value -> value;
      default -> throw new IllegalArgumentException("unsupported key of a function: " + key);
    };
  }
}
