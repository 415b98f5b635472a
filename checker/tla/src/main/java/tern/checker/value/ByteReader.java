package tern.checker.value;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import tern.engine.Internal;

/// Reads the numbers and strings that a [ByteWriter] wrote. Reading past the end throws an
/// [IllegalArgumentException].
public final class ByteReader {
  private final byte[] bytes;
  private int position;

  public ByteReader(byte[] bytes) {
    this.bytes = bytes;
  }

  public int readByte() {
    if (position >= bytes.length) {
      throw new IllegalArgumentException(
          "unexpected end of input after " + bytes.length + " bytes");
    }
    return bytes[position++] & 0xff;
  }

  /// Reads a boolean that [ByteWriter#writeBoolean] wrote.
  @Internal
  public boolean readBoolean() {
    return readByte() != 0;
  }

  /// Reads a number that [ByteWriter#writeCount] wrote.
  public long readLongCount() {
    long count = 0;
    int shift = 0;
    while (true) {
      int next = readByte();
      count |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return count;
      }
      shift += 7;
    }
  }

  /// Reads a number that [ByteWriter#writeCount] wrote, and checks that it fits in an `int`.
  public int readCount() {
    long count = readLongCount();
    if (count < 0 || count > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("count out of range: " + count);
    }
    return (int) count;
  }

  /// Reads a number that [ByteWriter#writeNumber] wrote.
  public long readNumber() {
    long coded = readLongCount();
    return (coded >>> 1) ^ -(coded & 1);
  }

  public String readString() {
    int length = readCount();
    if (length > bytes.length - position) {
      throw new IllegalArgumentException(
          "unexpected end of input after " + bytes.length + " bytes");
    }
    String text = new String(bytes, position, length, StandardCharsets.UTF_8);
    position += length;
    return text;
  }

  /// Reads a count, and then that many elements.
  @Internal
  public <T> List<T> readList(Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int i = readCount(); i > 0; i--) {
      list.add(element.get());
    }
    return list;
  }

  /// Whether all bytes have been read.
  public boolean atEnd() {
    return position == bytes.length;
  }
}
