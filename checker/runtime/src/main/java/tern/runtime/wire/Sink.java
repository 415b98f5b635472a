package tern.runtime.wire;

import java.util.Arrays;

/// Bytes that are being written.
final class Sink {
  private byte[] bytes = new byte[128];
  private int size;

  /// Seven bits a byte, the lowest first.
  void number(long value) {
    reserve(10);
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      bytes[size++] = (byte) (rest | 0x80);
    }
    bytes[size++] = (byte) rest;
  }

  void signed(long value) {
    number((value << 1) ^ (value >> 63));
  }

  void bytes(byte[] more) {
    reserve(more.length);
    System.arraycopy(more, 0, bytes, size, more.length);
    size += more.length;
  }

  int size() {
    return size;
  }

  /// What has been written between two sizes, once more.
  void repeat(int from, int to) {
    reserve(to - from);
    System.arraycopy(bytes, from, bytes, size, to - from);
    size += to - from;
  }

  /// A value behind its length.
  void part(Codec codec, Object value) {
    int start = size;
    number(0);
    codec.write(value, this);
    int length = size - start - 1;
    if (length < 0x80) {
      bytes[start] = (byte) length;
    } else {
      var body = Arrays.copyOfRange(bytes, start + 1, size);
      size = start;
      number(length);
      bytes(body);
    }
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * size));
    }
  }

  Bytes done() {
    return new Bytes(Arrays.copyOf(bytes, size));
  }
}
