package tern.ceph.codec;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// A codec that interns its results, so that equal values decode to the same object.
final class InterningCodec implements Codec {
  private final Codec codec;
  private final Map<Object, Object> known = new HashMap<>();

  InterningCodec(Codec codec) {
    this.codec = codec;
  }

  /// Returns the underlying codec if `codec` is an interning one, or else `codec` itself.
  static Codec unwrap(Codec codec) {
    return codec instanceof InterningCodec shared ? shared.codec : codec;
  }

  @Override
  public Value encode(@Nullable Object object) {
    return codec.encode(object);
  }

  @Override
  public @Nullable Object decode(Value value) {
    var object = codec.decode(value);
    return object == null ? null : known.computeIfAbsent(object, same -> same);
  }

  @Override
  public ValueSchema schema() {
    return codec.schema();
  }
}
