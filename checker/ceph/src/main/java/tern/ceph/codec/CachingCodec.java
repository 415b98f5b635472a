package tern.ceph.codec;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// A codec that caches its encodings by object identity. Equal encodings are one object, which is
/// quick to compare.
final class CachingCodec implements Codec {
  private final Codec codec;
  private final IdentityHashMap<Object, Value> known = new IdentityHashMap<>();
  private final Map<Value, Value> distinct = new HashMap<>();

  CachingCodec(Codec codec) {
    this.codec = codec;
  }

  @Override
  public Value encode(@Nullable Object object) {
    if (object == null) {
      return codec.encode(null);
    }
    var value = known.get(object);
    if (value == null) {
      value = distinct.computeIfAbsent(codec.encode(object), same -> same);
      known.put(object, value);
    }
    return value;
  }

  @Override
  public @Nullable Object decode(Value value) {
    return codec.decode(value);
  }

  @Override
  public ValueSchema schema() {
    return codec.schema();
  }
}
