package tern.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/// An input buffer that reads the bytes written by a [Sink].
final class Source {
  private final byte[] bytes;
  private final int start;
  private final int end;
  private int at;

  Source(Bytes bytes) {
    this(bytes.array, 0, bytes.size());
  }

  private Source(byte[] bytes, int at, int end) {
    this.bytes = bytes;
    this.start = at;
    this.at = at;
    this.end = end;
  }

  boolean hasMore() {
    return at < end;
  }

  boolean hasSameBytes(Source other) {
    return Arrays.equals(bytes, start, end, other.bytes, other.start, other.end);
  }

  long number() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && hasMore(); shift += 7) {
      byte next = bytes[at++];
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new WireException("a number is truncated");
  }

  long signed() {
    long value = hasMore() ? number() : 0;
    return (value >>> 1) ^ -(value & 1);
  }

  Source part() {
    long length = number();
    if (length < 0 || length > end - at) {
      throw new WireException("a value is truncated");
    }
    int first = at;
    at += (int) length;
    return new Source(bytes, first, at);
  }

  Bytes rest() {
    return new Bytes(Arrays.copyOfRange(bytes, at, end));
  }

  String text() {
    return new String(bytes, at, end - at, UTF_8);
  }
}
