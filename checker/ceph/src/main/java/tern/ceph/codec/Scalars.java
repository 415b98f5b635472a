package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Bool;
import tern.checker.value.Int;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// Codecs for booleans, integers and strings, and for types with a custom conversion.
final class Scalars {
  static final Codec BOOLEAN = of(Boolean.class, Value::of, value -> truth(value));
  static final Codec INTEGER = numbers(Integer.class, number -> number, Scalars::number);
  static final Codec STRING = of(String.class, Value::of, Scalars::text);

  private Scalars() {}

  /// Returns a codec for `type` that converts with the functions `encode` and `decode`.
  static <T> Codec of(Class<T> type, Function<T, Value> encode, Function<Value, T> decode) {
    return of(type, ValueSchema.Atom.OTHER, encode, decode);
  }

  /// Returns a codec for a type that is encoded as an integer.
  static <T> Codec numbers(Class<T> type, ToIntFunction<T> encode, Function<Value, T> decode) {
    return of(type, ValueSchema.Atom.NUMBER, object -> Int.of(encode.applyAsInt(object)), decode);
  }

  private static <T> Codec of(
      Class<T> type, ValueSchema schema, Function<T, Value> encode, Function<Value, T> decode) {
    return new Codec() {
      @Override
      public Value encode(@Nullable Object object) {
        return encode.apply(type.cast(requireNonNull(object)));
      }

      @Override
      public Object decode(Value value) {
        return requireNonNull(decode.apply(value));
      }

      @Override
      public ValueSchema schema() {
        return schema;
      }
    };
  }

  static int number(Value value) {
    if (value instanceof Int number) {
      return number.number();
    }
    throw new CodecException("not a number: " + value);
  }

  static String text(Value value) {
    if (value instanceof Str string) {
      return string.text();
    }
    throw new CodecException("not a string: " + value);
  }

  private static boolean truth(Value value) {
    if (value instanceof Bool bool) {
      return bool.truth();
    }
    throw new CodecException("not a boolean: " + value);
  }
}
