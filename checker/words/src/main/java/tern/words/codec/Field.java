package tern.words.codec;

import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.tla.trace.Form;
import tern.words.codec.Anatomy.Component;

/// One component of a record.
///
/// @param absent the value at which the TLA+ record lacks the field; null if it always has it
record Field(Component component, Codec codec, @Nullable Value absent) {

  String name() {
    return component.name();
  }

  Form form() {
    return codec.form();
  }

  /// Whether a record lacks this field, and may.
  boolean isLeftOut(Fn record) {
    return absent != null && record.get(new Str(name())).isEmpty();
  }

  Value encode(Object owner) {
    return codec.encode(component.accessor().apply(owner));
  }

  /// The value of the field, or null if the TLA+ record lacks it.
  @Nullable Value encodeIfPresent(Object owner) {
    var value = encode(owner);
    return value.equals(absent) ? null : value;
  }

  @Nullable Object decode(Value value) {
    try {
      return codec.decode(value);
    } catch (CodecException e) {
      throw e.under(name());
    }
  }
}
