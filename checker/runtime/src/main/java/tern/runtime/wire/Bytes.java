package tern.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An immutable byte string. It holds application data, which the runtime carries without
/// interpreting it.
public final class Bytes {
  /// The empty byte string.
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  final byte[] array;

  Bytes(byte[] array) {
    this.array = array;
  }

  /// Returns a byte string with a copy of `array`.
  public static Bytes of(byte[] array) {
    return new Bytes(array.clone());
  }

  /// Returns the UTF-8 encoding of `text`.
  public static Bytes of(String text) {
    return new Bytes(text.getBytes(UTF_8));
  }

  /// Returns the number of bytes.
  public int size() {
    return array.length;
  }

  /// Returns the bytes in a new array.
  public byte[] toArray() {
    return array.clone();
  }

  /// Returns the bytes decoded as UTF-8.
  @Override
  public String toString() {
    return new String(array, UTF_8);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Bytes bytes && Arrays.equals(array, bytes.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }
}
