package tern.engine.moves;

import java.util.Arrays;
import tern.engine.store.ObjectSizes;

/// Stores the sleep set of each unexpanded state. A sleep set holds the steps whose successors the
/// exploration has already found, and so need not look up (Godefroid, "Partial-Order Methods for
/// the Verification of Concurrent Systems", 1996). It is a bit set of [TransitionClasses]. A
/// missing set counts as empty, which only costs time.
///
/// Skipping these steps loses nothing. Let `e` and `f` be independent steps from one state, where
/// `f` is taken or skipped first. Then `f` goes into the sleep set of the state that `e` discovers.
/// The sequences `e, f` and `f, e` lead to the same state, and the search reaches it by `f, e`
/// first: the state after `f` was found earlier, even if `f` was skipped, and so is expanded
/// earlier. Budgets never grow, so a step that lacks budget cannot become affordable.
///
/// Hence the first step to each state is never skipped, and the states, their numbers, their
/// parents and all counts are the same as without sleep sets. Skipped steps are still counted and
/// checked against the properties.
public final class SleepSets {
  /// The sleep set that skips no step.
  public static final long EMPTY = 0;

  private static final int PAGE_BITS = 12;
  private static final int PAGE = 1 << PAGE_BITS;
  private static final long[] FORGOTTEN = {};

  private volatile long[][] pages = new long[4][];
  private int usedPages;

  /// Returns the steps to skip in a state (its sleep set), as a bit set of [TransitionClasses]. The
  /// set is empty if it was discarded or never stored.
  public long get(int state) {
    long[][] pages = this.pages;
    int page = state >>> PAGE_BITS;
    long[] sets = page < pages.length ? pages[page] : null;
    return sets == null || sets.length == 0 ? EMPTY : sets[state & (PAGE - 1)];
  }

  public synchronized void set(int state, long set) {
    int page = state >>> PAGE_BITS;
    if (page >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(2 * pages.length, page + 1));
    }
    if (pages[page] == null) {
      pages[page] = new long[PAGE];
      usedPages++;
    }
    pages[page][state & (PAGE - 1)] = set;
  }

  /// Frees the sleep sets of the states whose numbers are less than `before`. Call this after
  /// expanding each state, without omitting any: the sets are stored in pages, and a page is freed
  /// only by the call in which `before` is exactly that page's end.
  public synchronized void forget(int before) {
    int page = (before >>> PAGE_BITS) - 1;
    if ((before & (PAGE - 1)) == 0 && page >= 0 && page < pages.length && pages[page] != null) {
      pages[page] = FORGOTTEN;
      usedPages--;
    }
  }

  /// Returns the heap usage of the stored sets in bytes.
  public synchronized long bytes() {
    return usedPages * ObjectSizes.array(PAGE, Long.BYTES)
        + ObjectSizes.array(pages.length, ObjectSizes.REFERENCE);
  }
}
