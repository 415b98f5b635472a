package tern.lab.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;

/// Builds frames of msgr 2.1 for tests. Their checksums are zero.
final class Wire {
  static final int EXPORT_DISCOVER = 0x449;
  static final int EXPORT_CANCEL = 0x451;

  private static final int HEADER = 41;

  private Wire() {}

  static byte[] banner(int features) {
    return buffer(26)
        .put("ceph v2\n".getBytes(US_ASCII))
        .putShort((short) 16)
        .putLong(features)
        .array();
  }

  static byte[] keepalive() {
    return buffer(32 + 8 + 4).put((byte) 18).put((byte) 1).putInt(8).array();
  }

  static byte[] message(int type, byte[] payload) {
    return buffer(32 + HEADER + 4 + payload.length + 13)
        .put((byte) 17)
        .put((byte) 2)
        .putInt(2, HEADER)
        .putInt(8, payload.length)
        .putShort(32 + 16, (short) type)
        .put(32 + HEADER + 4, payload)
        .array();
  }

  static byte[] message(int type) {
    return message(type, new byte[] {1, 2, 3});
  }

  static ByteBuffer buffer(int size) {
    return ByteBuffer.allocate(size).order(LITTLE_ENDIAN);
  }
}
