package tern.engine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A growable array that is allocated in pages, so that growing never copies elements. Thread-safe.
public final class PagedArray<T> {
  private static final VarHandle VALUE = MethodHandles.arrayElementVarHandle(Object[].class);
  private static final int PAGE_BITS = 10;
  private static final int PAGE = 1 << PAGE_BITS;
  private static final int LOCKS = 64;

  private volatile @Nullable Object[][] pages = new Object[4][];
  private final Object[] locks = new Object[LOCKS];

  public PagedArray() {
    Arrays.setAll(locks, _ -> new Object());
  }

  @SuppressWarnings("unchecked")
  public @Nullable T get(int index) {
    @Nullable Object[][] pages = this.pages;
    int page = index >>> PAGE_BITS;
    var values = page < pages.length ? pages[page] : null;
    return values == null ? null : (T) VALUE.getAcquire(values, index & (PAGE - 1));
  }

  public void set(int index, @Nullable T value) {
    VALUE.setRelease(page(index >>> PAGE_BITS), index & (PAGE - 1), value);
  }

  /// Returns the element at `index`. If there is none, computes it with `first`, exactly once.
  public T get(int index, Supplier<T> first) {
    var known = get(index);
    return known != null ? known : compute(index, first);
  }

  private T compute(int index, Supplier<T> first) {
    synchronized (locks[index & (LOCKS - 1)]) {
      var known = get(index);
      if (known == null) {
        known = SlowPath.call(first);
        set(index, known);
      }
      return known;
    }
  }

  /// Calls `visitor` with every element that has been set.
  @SuppressWarnings("unchecked")
  public void forEach(Consumer<T> visitor) {
    for (var page : pages) {
      for (int i = 0; page != null && i < PAGE; i++) {
        var value = VALUE.getAcquire(page, i);
        if (value != null) {
          visitor.accept((T) value);
        }
      }
    }
  }

  /// Returns the array's heap usage in bytes, excluding the elements themselves.
  public long bytes() {
    long used = Arrays.stream(pages).filter(Objects::nonNull).count();
    return used * ObjectSizes.array(PAGE, ObjectSizes.REFERENCE)
        + ObjectSizes.array(pages.length, ObjectSizes.REFERENCE);
  }

  private synchronized @Nullable Object[] page(int page) {
    if (page >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(2 * pages.length, page + 1));
    }
    if (pages[page] == null) {
      pages[page] = new Object[PAGE]; // needs no safe publication, since it holds only nulls
    }
    return pages[page];
  }
}
