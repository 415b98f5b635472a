package tern.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Bytes that do not change: what a host stores, which the runtime carries without reading it.
public final class Bytes {
  /// None.
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  final byte[] array;

  Bytes(byte[] array) {
    this.array = array;
  }

  /// A copy of an array.
  public static Bytes of(byte[] array) {
    return new Bytes(array.clone());
  }

  /// A text in UTF-8.
  public static Bytes of(String text) {
    return new Bytes(text.getBytes(UTF_8));
  }

  /// How many there are.
  public int size() {
    return array.length;
  }

  /// A copy.
  public byte[] toArray() {
    return array.clone();
  }

  /// Read as UTF-8.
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
