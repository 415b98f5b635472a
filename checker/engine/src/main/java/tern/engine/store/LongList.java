package tern.engine.store;

import java.util.Arrays;

/// A growable list of longs that is allocated in pages, so that only the first page is ever copied.
/// One thread at a time may add. Other threads may read elements that were safely published to
/// them.
public final class LongList {
  /// The base-2 logarithm of the page size. Pages are large, so that there are few of them and
  /// their array headers stay in the CPU cache.
  private static final int PAGE_BITS = 16;

  private static final int PAGE = 1 << PAGE_BITS;
  private static final int INITIAL_LENGTH = 1 << 8;

  private long[][] pages = {new long[INITIAL_LENGTH]};
  private int size;

  public void add(long number) {
    int page = size >>> PAGE_BITS;
    int place = size & (PAGE - 1);
    if (page == pages.length) {
      pages = Arrays.copyOf(pages, 2 * page);
    }
    if (pages[page] == null) {
      pages[page] = new long[PAGE];
    } else if (place == pages[page].length) {
      pages[page] = Arrays.copyOf(pages[page], 2 * place);
    }
    pages[page][place] = number;
    size++;
  }

  public long get(int index) {
    return pages[index >>> PAGE_BITS][index & (PAGE - 1)];
  }

  public int size() {
    return size;
  }

  /// Returns the list's heap usage in bytes.
  long bytes() {
    int full = size >>> PAGE_BITS;
    long last = size % PAGE == 0 ? 0 : ObjectSizes.array(pages[full].length, Long.BYTES);
    return full * ObjectSizes.array(PAGE, Long.BYTES)
        + last
        + ObjectSizes.array(pages.length, ObjectSizes.REFERENCE);
  }
}
