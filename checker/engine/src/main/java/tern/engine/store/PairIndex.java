package tern.engine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The hash index of a [PairTable], with linear probing. The high half of a pair's hash selects a
/// segment, and the low half a slot. Probing wraps around within the segment, which is far too long
/// to fill up by chance while the index is at most three quarters full.
///
/// The low bits of an entry hold a pair's id. The remaining bits, called the tag, hold part of the
/// pair's hash, so that mismatches can be detected without reading the pair.
///
/// The index grows in segments of 256 MiB, and is rebuilt in place, so it never exists twice.
final class PairIndex {
  /// The slots of a full-sized segment. Segments are few, so their headers stay in the CPU cache.
  static final int SEGMENT = 1 << 26;

  /// The entry of an unused slot.
  static final int EMPTY = 0;

  /// The index doubles until it has this many segments, and then grows by this many at a time.
  private static final int GROWTH_SEGMENTS = 8;

  private static final int MAX_SEGMENTS = 40;
  private static final int MIN_SLOTS = 16;
  private static final VarHandle ENTRY = MethodHandles.arrayElementVarHandle(int[].class);

  final int segmentLength;
  final int capacity;
  final int idMask;
  private final int[][] segments;

  /// The segment, if there is just one. Most tables are small, and selecting a segment would take a
  /// large part of their lookups' time.
  private final int @Nullable [] onlySegment;

  PairIndex(int segmentLength) {
    this(segmentLength, new int[1][MIN_SLOTS]);
  }

  private PairIndex(int segmentLength, int[][] segments) {
    this.segmentLength = segmentLength;
    this.segments = segments;
    this.onlySegment = segments.length == 1 ? segments[0] : null;
    this.capacity = segments[0].length / 4 * 3 * segments.length;
    this.idMask = -1 >>> Integer.numberOfLeadingZeros(capacity);
  }

  /// Returns the segment for a hash, by scaling the hash's high half to the number of segments.
  int[] segment(long hash) {
    return onlySegment != null
        ? onlySegment
        : segments[(int) (((hash >>> 32) * segments.length) >>> 32)];
  }

  /// Returns the entry in a slot of a segment, or [#EMPTY]. The slot's number wraps around.
  static int entry(int[] segment, int slot) {
    return (int) ENTRY.getAcquire(segment, slot & (segment.length - 1));
  }

  boolean hasTag(int entry, long hash) {
    return ((entry ^ (int) hash) & ~idMask) == 0;
  }

  /// For each of the first `size` hashes, writes to `ids` the id of the first pair that may have
  /// it, or [PairTable#ABSENT]. The first loop has no branch that depends on a slot, so that the
  /// CPU can overlap its cache misses.
  void candidates(long[] hashes, int size, int[] ids) {
    for (int i = 0; i < size; i++) {
      int[] slots = segment(hashes[i]);
      ids[i] = slots[(int) hashes[i] & (slots.length - 1)];
    }
    for (int i = 0; i < size; i++) {
      int entry = ids[i];
      for (int slot = (int) hashes[i]; entry != EMPTY && !hasTag(entry, hashes[i]); ) {
        int[] slots = segment(hashes[i]);
        entry = slots[++slot & (slots.length - 1)];
      }
      ids[i] = entry & idMask;
    }
    VarHandle.acquireFence(); // pairs with the release in `enter`
  }

  /// Adds the id of a pair with the given hash. One thread at a time may add.
  void enter(long hash, int id) {
    int[] slots = segment(hash);
    int slot = (int) hash & (slots.length - 1);
    while (slots[slot] != EMPTY) {
      slot = (slot + 1) & (slots.length - 1);
    }
    ENTRY.setRelease(slots, slot, ((int) hash & ~idMask) | id);
  }

  /// Returns an index of the next size, which shares the full-sized segments of this one. It must
  /// be [cleared][#clear] before use.
  PairIndex larger() {
    if (segments.length == MAX_SEGMENTS) {
      throw new TooLargeException(
          String.format(Locale.ROOT, "a table of states is full at %,d entries", capacity));
    }
    if (segments[0].length < segmentLength) {
      return new PairIndex(segmentLength, new int[1][2 * segments[0].length]);
    }
    var more = new int[segments.length + Math.min(segments.length, GROWTH_SEGMENTS)][];
    Arrays.setAll(more, i -> i < segments.length ? segments[i] : new int[segmentLength]);
    return new PairIndex(segmentLength, more);
  }

  void clear() {
    for (int[] slots : segments) {
      Arrays.fill(slots, EMPTY);
    }
  }

  /// Returns the number of bytes that [#larger] allocates.
  long growth() {
    int added =
        Math.min(Math.min(segments.length, GROWTH_SEGMENTS), MAX_SEGMENTS - segments.length);
    return added
        * ObjectSizes.array(Math.min(2 * segments[0].length, segmentLength), Integer.BYTES);
  }

  long bytes() {
    return segments.length * ObjectSizes.array(segments[0].length, Integer.BYTES);
  }
}
