package tern.spark;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import tern.engine.text.Text;
import tern.support.UserError;

/// The exact set of the states of one partition, as the keys of their [Block] entries. Not
/// thread-safe.
final class VisitedSet {
  private static final int PAGE_BITS = 18;
  private static final int PAGE = 1 << PAGE_BITS;
  private static final int MAX_SLOTS = 1 << 30;

  /// A used slot of the index has 1 plus the position of a key in these bits, and a part of the
  /// key's hash in the others.
  private static final long POSITION = (1L << 40) - 1;

  /// The number of keys whose slots are read before the first is compared, so that the cache misses
  /// overlap.
  private static final int BATCH = 32;

  /// The keys. The unused end of a page is zero, which no key's length is.
  private final List<byte[]> pages = new ArrayList<>();

  private final int[] offsets = new int[BATCH];
  private final long[] hashes = new long[BATCH];
  private long[] index = new long[1 << 10];
  private int used = PAGE;
  private int size;

  @SuppressWarnings("unused") // keeps the compiler from removing the reads ahead
  private long prefetched;

  /// Adds the states of a block, and calls `onNew` with the offset of each that was absent.
  void addAll(byte[] entries, IntConsumer onNew) {
    for (int at = 0; at < entries.length; ) {
      int count = 0;
      for (; count < BATCH && at < entries.length; at = Block.next(entries, at)) {
        offsets[count] = at;
        hashes[count++] = Block.hash(entries, at);
      }
      prefetch(count);
      for (int i = 0; i < count; i++) {
        if (add(entries, offsets[i], hashes[i])) {
          onNew.accept(offsets[i]);
        }
      }
    }
  }

  private void prefetch(int count) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += index[(int) hashes[i] & (index.length - 1)];
    }
    for (int i = 0; i < count; i++) {
      long slot = index[(int) hashes[i] & (index.length - 1)];
      sum += mayHold(slot, hashes[i]) ? page(slot)[offset(slot)] : 0;
    }
    prefetched = sum;
  }

  private boolean add(byte[] entries, int at, long hash) {
    int length = Block.keyEnd(entries, at) - at;
    int i = (int) hash & (index.length - 1);
    for (; index[i] != 0; i = (i + 1) & (index.length - 1)) {
      if (mayHold(index[i], hash)) {
        byte[] page = page(index[i]);
        int from = offset(index[i]);
        if (Arrays.equals(page, from, Block.keyEnd(page, from), entries, at, at + length)) {
          return false;
        }
      }
    }
    if (used + length + Character.BYTES > PAGE) {
      pages.add(new byte[PAGE]);
      used = 0;
    }
    System.arraycopy(entries, at, pages.getLast(), used, length);
    index[i] = slot(hash, pages.size() - 1, used);
    used += length;
    if (++size > index.length / 4 * 3) {
      grow();
    }
    return true;
  }

  /// Doubles the index. The new one is built from the keys, so the old one is freed first.
  private void grow() {
    int slots = 2 * index.length;
    if (index.length == MAX_SLOTS) {
      throw new UserError(
          Text.format(
              "a partition has more than %,d states; start again with a larger spark.default.parallelism",
              size - 1));
    }
    index = new long[0];
    index = new long[slots];
    for (int number = 0; number < pages.size(); number++) {
      byte[] page = pages.get(number);
      for (int at = 0; Block.keyEnd(page, at) > at + Character.BYTES; at = Block.keyEnd(page, at)) {
        long hash = Block.hash(page, at);
        int i = (int) hash & (slots - 1);
        while (index[i] != 0) {
          i = (i + 1) & (slots - 1);
        }
        index[i] = slot(hash, number, at);
      }
    }
  }

  private static long slot(long hash, int page, int offset) {
    return tag(hash) | (((long) page << PAGE_BITS) + offset + 1);
  }

  /// Returns bits 28 to 51 of a hash, most of which choose neither the partition nor the slot.
  private static long tag(long hash) {
    return (hash << 12) & ~POSITION;
  }

  private static boolean mayHold(long slot, long hash) {
    return slot != 0 && (slot & ~POSITION) == tag(hash);
  }

  private byte[] page(long slot) {
    return pages.get((int) (((slot & POSITION) - 1) >>> PAGE_BITS));
  }

  private static int offset(long slot) {
    return (int) (slot - 1) & (PAGE - 1);
  }

  long keyBytes() {
    return (long) pages.size() * PAGE;
  }

  long indexBytes() {
    return (long) index.length * Long.BYTES;
  }
}
