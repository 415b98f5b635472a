package tern.runtime.wire;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Frames values for a byte stream. Each frame is a four-byte length, a four-byte CRC-32C, and the
/// value in the [Wire] format.
public final class Frames {
  /// The size of a frame's header in bytes.
  public static final int HEAD = 8;

  /// The usual limit on the size of an encoded value: 256 MiB.
  public static final int LIMIT = 1 << 28;

  /// The size of the longest value that a frame can hold: almost 2 GiB.
  public static final int LONGEST = Integer.MAX_VALUE - 4 * HEAD;

  private Frames() {}

  /// Encodes a value as a frame, in a buffer that is ready to be written to a channel.
  ///
  /// @throws WireException if the encoded value exceeds [#LIMIT]
  public static <T> ByteBuffer of(Class<T> type, T value) {
    var frame = of(type, value, LIMIT);
    return ByteBuffer.allocate(frame.remaining()).put(frame).flip();
  }

  /// Encodes a value as a frame, in a buffer that is ready to be written to a channel. The buffer's
  /// array may be longer than the frame.
  ///
  /// @throws WireException if the encoded value is longer than `limit` bytes
  public static <T> ByteBuffer of(Class<T> type, T value, int limit) {
    var out = new Sink();
    out.bytes(new byte[HEAD]);
    WireCodecs.of(type).write(value, out);
    int length = out.size() - HEAD;
    if (length > limit) {
      throw new WireException(
          "a %s is longer than %s MiB".formatted(type.getSimpleName(), limit >> 20));
    }
    var crc = new CRC32C();
    crc.update(out.buffer().position(HEAD));
    return out.buffer().putInt(0, length).putInt(Integer.BYTES, (int) crc.getValue());
  }

  /// Reads the next frame from a buffer and decodes it. Returns null, and consumes nothing, if the
  /// frame is incomplete.
  ///
  /// @throws WireException if the frame is damaged, or its value is longer than `limit` bytes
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
