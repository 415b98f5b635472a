package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import tern.checker.value.Value;

/// Converts objects of one kernel type to and from TLA+ values. Equal parts are decoded to the same
/// instance, so decoded objects share memory in the same way as those that the kernel computes.
public final class TypeCodec<T> {
  private final Class<T> type;
  private final Codec codec;

  public TypeCodec(Class<T> type) {
    this.type = type;
    this.codec = KernelTypes.codecs().interning().of(type);
  }

  public Value encode(T object) {
    return codec.encode(object);
  }

  /// Decodes a value of the spec.
  ///
  /// @throws CodecException if `value` does not represent an object of the type
  public T decode(Value value) {
    return type.cast(requireNonNull(codec.decode(value)));
  }
}
