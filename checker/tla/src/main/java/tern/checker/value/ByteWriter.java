package tern.checker.value;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tern.engine.Internal;

/// A growable byte buffer. Numbers are written with a variable length, and strings as their length
/// followed by UTF-8.
public final class ByteWriter {
  private byte[] bytes = new byte[256];
  private int size;

  public void writeByte(int value) {
    if (size == bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * size);
    }
    bytes[size++] = (byte) value;
  }

  /// Writes a boolean as one byte.
  @Internal
  public void writeBoolean(boolean truth) {
    writeByte(truth ? 1 : 0);
  }

  /// Writes a non-negative number, using one byte for every seven bits.
  public void writeCount(long count) {
    long rest = count;
    while ((rest & ~0x7fL) != 0) {
      writeByte((int) (rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    writeByte((int) rest);
  }

  /// Writes a signed number in zigzag encoding, so that numbers near zero take one byte.
  public void writeNumber(long number) {
    writeCount((number << 1) ^ (number >> 63));
  }

  public void writeString(String text) {
    byte[] utf = text.getBytes(StandardCharsets.UTF_8);
    writeCount(utf.length);
    if (size + utf.length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + utf.length));
    }
    System.arraycopy(utf, 0, bytes, size, utf.length);
    size += utf.length;
  }

  public int size() {
    return size;
  }

  /// Discards all but the first `length` bytes.
  public void cut(int length) {
    size = Math.min(size, length);
  }

  public void writeTo(OutputStream out) throws IOException {
    out.write(bytes, 0, size);
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(bytes, size);
  }
}
