package tern.words.codec;

import static java.util.Objects.requireNonNull;

import tern.checker.value.Value;

/// Converts one of the kernel's types to and from the spec's values. Equal parts of the decoded
/// objects are shared, as they are in objects that the kernel computes.
public final class TypeCodec<T> {
  private final Class<T> type;
  private final Codec codec;

  public TypeCodec(Class<T> type) {
    this.type = type;
    this.codec = KernelTypes.codecs().share().of(type);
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
