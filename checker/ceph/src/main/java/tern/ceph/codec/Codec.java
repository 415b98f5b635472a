package tern.ceph.codec;

import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// Converts objects of one Java type to and from TLA+ values. The interface is untyped; [Codecs]
/// ensures that each codec receives the right type.
interface Codec {

  Value encode(@Nullable Object object);

  /// Decodes a value; the inverse of [#encode].
  ///
  /// @throws CodecException if `value` does not represent an object of the type
  @Nullable Object decode(Value value);

  /// Returns a schema of the TLA+ values that this codec produces.
  default ValueSchema schema() {
    return ValueSchema.Atom.OTHER;
  }
}
