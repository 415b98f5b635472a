package tern.runtime.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// A growable output buffer for the wire format.
final class Sink {
  private byte[] bytes = new byte[128];
  private int size;

  /// Writes an unsigned varint: seven bits per byte, least significant first.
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

  /// Appends a copy of the bytes already written from offset `from` up to `to`.
  void repeat(int from, int to) {
    reserve(to - from);
    System.arraycopy(bytes, from, bytes, size, to - from);
    size += to - from;
  }

  /// Writes a value, prefixed with its length.
  void part(WireCodec codec, Object value) {
    int start = size;
    number(0);
    codec.write(value, this);
    int length = size - start - 1;
    if (length < 0x80) {
      bytes[start] = (byte) length;
    } else {
      int prefix = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length), 7);
      reserve(prefix);
      System.arraycopy(bytes, start + 1, bytes, start + prefix, length);
      size = start;
      number(length);
      size += length;
    }
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      long needed = (long) size + more;
      if (needed > Frames.LONGEST) {
        throw new WireException("a value is longer than 2 GiB");
      }
      // The margin lets `part` insert the lengths before a large value without another copy.
      long wanted = Math.max(needed + 128, size + size / 2L);
      bytes = Arrays.copyOf(bytes, (int) Math.min(wanted, Frames.LONGEST));
    }
  }

  /// Returns the bytes written, without copying them.
  ByteBuffer buffer() {
    return ByteBuffer.wrap(bytes, 0, size);
  }

  Bytes done() {
    return new Bytes(Arrays.copyOf(bytes, size));
  }
}
