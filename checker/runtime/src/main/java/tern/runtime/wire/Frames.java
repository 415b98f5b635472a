package tern.runtime.wire;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Values in a stream: each behind its length and its CRC-32C, four bytes each.
public final class Frames {
  /// The bytes before each value.
  public static final int HEAD = 8;

  /// The longest value: 256 MiB.
  public static final int LIMIT = 1 << 28;

  private Frames() {}

  /// The frame of a value, ready to be written.
  public static <T> ByteBuffer of(Class<T> type, T value) {
    var body = Wire.write(type, value);
    if (body.size() > LIMIT) {
      throw new WireException("a " + type.getSimpleName() + " is longer than 256 MiB");
    }
    return ByteBuffer.allocate(HEAD + body.size())
        .putInt(body.size())
        .putInt(checksum(body))
        .put(body.array)
        .flip();
  }

  /// Takes the next value from a buffer; null, with nothing taken, if it is not whole yet.
  ///
  /// @throws WireException if it is damaged, or longer than the limit
  public static <T> @Nullable T next(Class<T> type, ByteBuffer in, int limit) {
    if (in.remaining() < HEAD) {
      return null;
    }
    int start = in.position();
    int length = in.getInt(start);
    if (length <= 0 || length > limit) {
      throw new WireException("the frame's length is out of range");
    }
    if (in.remaining() - HEAD < length) {
      return null;
    }
    var body = new Bytes(new byte[length]);
    in.get(start + HEAD, body.array);
    if (checksum(body) != in.getInt(start + Integer.BYTES)) {
      throw new WireException("the frame's checksum is wrong");
    }
    var value = Wire.read(type, body);
    in.position(start + HEAD + length);
    return value;
  }

  static int checksum(Bytes bytes) {
    var crc = new CRC32C();
    crc.update(bytes.array);
    return (int) crc.getValue();
  }
}
