package tern.lab.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// A unit of Ceph's wire protocol, msgr 2.1 without encryption: the banner, a message, or a control
/// frame such as a keepalive.
final class Frame {
  /// The length of `ceph v2\n` and of the 16-bit length of the banner's rest.
  private static final int BANNER_HEAD = 10;

  /// The length of a frame's preamble. It begins with a byte for the tag and one for the number of
  /// segments, and then has an entry for each segment, which begins with the segment's length.
  private static final int PREAMBLE = 32;

  private static final int TAG_OFFSET = 0;
  private static final int SEGMENT_COUNT_OFFSET = 1;
  private static final int FIRST_ENTRY_OFFSET = 2;
  private static final int SEGMENT_ENTRY = 6;
  private static final int MAX_SEGMENTS = 4;
  private static final int CHECKSUM = 4;
  private static final int EPILOGUE = 13;
  private static final int MESSAGE_TAG = 17;
  private static final int TYPE_IN_HEADER = 16;
  private static final int MAX_LENGTH = 1 << 28;

  final byte[] bytes;

  /// The kind of message; null for a banner or a control frame.
  final @Nullable MessageType message;

  private Frame(byte[] bytes, @Nullable MessageType message) {
    this.bytes = bytes;
    this.message = message;
  }

  /// Reads the banner with which each direction of a connection begins.
  ///
  /// @throws ProtocolException if the sender does not support revision 1 of the protocol
  static Frame readBanner(InputStream in) throws IOException {
    var head = extend(new byte[0], in, BANNER_HEAD);
    int length = Short.toUnsignedInt(numbers(head).getShort(BANNER_HEAD - Short.BYTES));
    var banner = extend(head, in, length);
    // The lowest bit of the sender's features stands for revision 1.
    if (banner.length == BANNER_HEAD || (banner[BANNER_HEAD] & 1) == 0) {
      throw new ProtocolException("it does not support msgr 2.1");
    }
    return new Frame(banner, null);
  }

  /// Reads a frame that follows the banner.
  ///
  /// @throws EOFException if the stream ends before the frame does
  static Frame read(InputStream in) throws IOException {
    var preamble = extend(new byte[0], in, PREAMBLE);
    int segments = preamble[SEGMENT_COUNT_OFFSET];
    long length = segments > 1 ? EPILOGUE : 0;
    for (int i = 0; i < Math.min(segments, MAX_SEGMENTS); i++) {
      length += Integer.toUnsignedLong(segmentLength(preamble, i));
    }
    if (segments < 1 || segments > MAX_SEGMENTS || length > MAX_LENGTH) {
      throw new ProtocolException("it sends frames that are not msgr 2.1 without encryption");
    }
    // In a message, the first segment is the header, and the second is the payload.
    int first = segmentLength(preamble, 0);
    var bytes = extend(preamble, in, (int) length + (first > 0 ? CHECKSUM : 0));
    if (preamble[TAG_OFFSET] != MESSAGE_TAG) {
      return new Frame(bytes, null);
    }
    int payload = PREAMBLE + first + CHECKSUM;
    int payloadLength = segments > 1 ? segmentLength(preamble, 1) : 0;
    return new Frame(
        bytes,
        MessageType.of(
            Short.toUnsignedInt(numbers(bytes).getShort(PREAMBLE + TYPE_IN_HEADER)),
            offset ->
                offset + Integer.BYTES <= payloadLength
                    ? OptionalInt.of(numbers(bytes).getInt(payload + offset))
                    : OptionalInt.empty()));
  }

  private static int segmentLength(byte[] preamble, int segment) {
    return numbers(preamble).getInt(FIRST_ENTRY_OFFSET + SEGMENT_ENTRY * segment);
  }

  /// Returns `start` followed by the next `count` bytes of the stream.
  private static byte[] extend(byte[] start, InputStream in, int count) throws IOException {
    var bytes = Arrays.copyOf(start, start.length + count);
    if (in.readNBytes(bytes, start.length, count) < count) {
      throw new EOFException();
    }
    return bytes;
  }

  private static ByteBuffer numbers(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(LITTLE_ENDIAN);
  }
}
