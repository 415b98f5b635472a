package tern.ceph.codec;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// A codec that caches its encodings by object identity.
final class CachingCodec implements Codec {
  private final Codec codec;
  private final IdentityHashMap<Object, Value> known = new IdentityHashMap<>();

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
      value = codec.encode(object);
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
