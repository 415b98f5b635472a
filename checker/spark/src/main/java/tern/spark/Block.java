package tern.spark;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A sequence of packed states, as they are shuffled and stored.
///
/// An entry is a key, followed by four bytes for the [fingerprint][#fingerprint] of a predecessor.
/// A key is its remaining length in two bytes, one bit for each place that is not 0, and the ids in
/// those places with seven bits to a byte. Equal states have equal keys.
final class Block {
  private static final VarHandle CHAR = view(char[].class);
  private static final VarHandle INT = view(int[].class);
  private static final VarHandle LONG = view(long[].class);

  private byte[] bytes = new byte[256];
  private int size;

  private static VarHandle view(Class<?> array) {
    return MethodHandles.byteArrayViewVarHandle(array, ByteOrder.LITTLE_ENDIAN);
  }

  int size() {
    return size;
  }

  byte[] bytes() {
    return bytes;
  }

  /// Returns the entries, and empties the block.
  byte[] take() {
    byte[] entries = Arrays.copyOf(bytes, size);
    size = 0;
    return entries;
  }

  /// Replaces the entries with one.
  void set(int[] state, int predecessor) {
    size = 0;
    reserve(6 * state.length + 8);
    int at = Character.BYTES + Math.ceilDiv(state.length, Byte.SIZE);
    Arrays.fill(bytes, 0, at, (byte) 0);
    for (int place = 0; place < state.length; place++) {
      int id = state[place];
      if (id != 0) {
        bytes[Character.BYTES + (place >> 3)] |= (byte) (1 << (place & 7));
        for (; id > 0x7f; id >>>= 7) {
          bytes[at++] = (byte) (id | 0x80);
        }
        bytes[at++] = (byte) id;
      }
    }
    if (at - Character.BYTES > Character.MAX_VALUE) {
      throw new IllegalArgumentException("a state has too many nodes and channels for Spark");
    }
    CHAR.set(bytes, 0, (char) (at - Character.BYTES));
    INT.set(bytes, at, predecessor);
    size = at + Integer.BYTES;
  }

  /// Appends a copy of the entry at an offset.
  void add(byte[] entries, int at) {
    int length = next(entries, at) - at;
    reserve(length);
    System.arraycopy(entries, at, bytes, size, length);
    size += length;
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }

  /// Returns the offset behind the key that begins at an offset.
  static int keyEnd(byte[] entries, int at) {
    return at + Character.BYTES + (char) CHAR.get(entries, at);
  }

  /// Returns the offset of the entry that follows the one at an offset.
  static int next(byte[] entries, int at) {
    return keyEnd(entries, at) + Integer.BYTES;
  }

  static int predecessor(byte[] entries, int at) {
    return (int) INT.get(entries, keyEnd(entries, at));
  }

  /// Unpacks the key at an offset into `state`, and returns `state`.
  static int[] read(byte[] entries, int at, int[] state) {
    int from = at + Character.BYTES + Math.ceilDiv(state.length, Byte.SIZE);
    for (int place = 0; place < state.length; place++) {
      int id = 0;
      boolean more = (entries[at + Character.BYTES + (place >> 3)] >> (place & 7) & 1) != 0;
      for (int shift = 0; more; shift += 7) {
        id |= (entries[from] & 0x7f) << shift;
        more = entries[from++] < 0;
      }
      state[place] = id;
    }
    return state;
  }

  /// Hashes the key at an offset. Hashes only tell where to look for a state: no result depends on
  /// their being distinct.
  static long hash(byte[] entries, int at) {
    int end = keyEnd(entries, at);
    long hash = 0;
    for (; at + Long.BYTES <= end; at += Long.BYTES) {
      hash = mix(hash ^ (long) LONG.get(entries, at));
    }
    long rest = 0;
    for (; at < end; at++) {
      rest = (rest << Byte.SIZE) | (entries[at] & 0xff);
    }
    return mix(mix(hash ^ rest));
  }

  private static long mix(long bits) {
    long product = bits * 0x9E3779B97F4A7C15L;
    return product ^ (product >>> 32);
  }

  /// Returns the upper half of the hash of the key at an offset.
  static int fingerprint(byte[] entries, int at) {
    return (int) (hash(entries, at) >>> Integer.SIZE);
  }

  /// Returns the partition that owns the states with a fingerprint.
  static int partition(int fingerprint, int partitions) {
    return (int) ((Integer.toUnsignedLong(fingerprint) * partitions) >>> Integer.SIZE);
  }
}
