package tern.engine.store;

import java.util.Arrays;

/// A growable array of ints that is allocated in pages, so that growing never copies elements.
/// Unset elements are 0. Writes are synchronized; a concurrent read returns either the written
/// value or 0.
public final class IntArray {
  /// The result of [#getId] for an element that has not been set.
  public static final int NO_ID = -1;

  private static final int PAGE_BITS = 12;
  private static final int PAGE = 1 << PAGE_BITS;

  private volatile int[][] pages = new int[4][];
  private int usedPages;

  public int get(int index) {
    int[][] pages = this.pages;
    int page = index >>> PAGE_BITS;
    return page < pages.length && pages[page] != null ? pages[page][index & (PAGE - 1)] : 0;
  }

  public synchronized void set(int index, int number) {
    int page = index >>> PAGE_BITS;
    if (page >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(2 * pages.length, page + 1));
    }
    if (pages[page] == null) {
      pages[page] = new int[PAGE];
      usedPages++;
    }
    pages[page][index & (PAGE - 1)] = number;
  }

  /// Returns the id that [#setId] has stored at `index`, or [#NO_ID].
  public int getId(int index) {
    return get(index) - 1;
  }

  /// Stores an id in such a way that the id 0 differs from an unset element.
  public void setId(int index, int id) {
    set(index, id + 1);
  }

  /// Returns the array's heap usage in bytes.
  public synchronized long bytes() {
    return usedPages * ObjectSizes.array(PAGE, Integer.BYTES)
        + ObjectSizes.array(pages.length, ObjectSizes.REFERENCE);
  }
}
