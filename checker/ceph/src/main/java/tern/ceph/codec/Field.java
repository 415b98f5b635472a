package tern.ceph.codec;

import org.jspecify.annotations.Nullable;
import tern.ceph.codec.KernelReflection.Component;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// One component of a Java record, with the codec for its type.
///
/// @param defaultValue the default value of an optional field, or null if the field is required.
///   The TLA+ record omits a field that has its default value
record Field(Component component, Codec codec, @Nullable Value defaultValue) {

  String name() {
    return component.name();
  }

  ValueSchema schema() {
    return codec.schema();
  }

  /// Whether this field is optional and `record` omits it.
  boolean isLeftOut(Fn record) {
    return defaultValue != null && record.get(new Str(name())).isEmpty();
  }

  @Nullable Object valueIn(Object owner) {
    return component.accessor().apply(owner);
  }

  Value encode(Object owner) {
    return codec.encode(valueIn(owner));
  }

  /// Returns the encoded value of this field in `owner`, or null if the TLA+ record omits the
  /// field.
  @Nullable Value encodeIfPresent(Object owner) {
    var value = encode(owner);
    return value.equals(defaultValue) ? null : value;
  }

  @Nullable Object decode(Value value) {
    try {
      return codec.decode(value);
    } catch (CodecException e) {
      throw e.under(name());
    }
  }
}
