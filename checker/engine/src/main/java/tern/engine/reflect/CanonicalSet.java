package tern.engine.reflect;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An immutable set without nulls, whose elements are in the [JavaValueOrder]. It is meant for the
/// small sets of a state: a lookup scans the hash codes.
@SuppressWarnings("serial") // see writeReplace
public final class CanonicalSet<E> extends AbstractSet<E> implements Serializable {
  private static final CanonicalSet<?> EMPTY = new CanonicalSet<>(new Object[0], new int[0]);

  private final Object[] elements;
  private final int[] hashes;

  /// The serialised form. It has no hash codes, as those of enums differ between JVMs.
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Serialised(Object[] elements) implements Serializable {
    private Object readResolve() {
      return ofSorted(elements);
    }
  }

  private CanonicalSet(Object[] elements, int[] hashes) {
    this.elements = elements;
    this.hashes = hashes;
  }

  /// Returns a set with the given elements.
  @SuppressWarnings("unchecked") // the empty set has no element of another type
  public static <E> CanonicalSet<E> copyOf(Collection<E> elements) {
    if (elements instanceof CanonicalSet<E> set) {
      return set;
    } else if (elements.isEmpty()) {
      return (CanonicalSet<E>) EMPTY;
    }
    var distinct = Set.copyOf(elements).toArray();
    Arrays.sort(distinct, JavaValueOrder::compare);
    return ofSorted(distinct);
  }

  private static <E> CanonicalSet<E> ofSorted(Object[] elements) {
    var hashes = new int[elements.length];
    Arrays.setAll(hashes, i -> elements[i].hashCode());
    return new CanonicalSet<>(elements, hashes);
  }

  /// Returns a set that also has `element`.
  public CanonicalSet<E> with(E element) {
    int hash = element.hashCode();
    if (indexOf(element, hash) >= 0) {
      return this;
    }
    int found = Arrays.binarySearch(elements, element, JavaValueOrder::compare);
    int at = found < 0 ? -found - 1 : found;
    var moreHashes = Arrays.copyOf(hashes, size() + 1);
    System.arraycopy(hashes, at, moreHashes, at + 1, size() - at);
    moreHashes[at] = hash;
    return new CanonicalSet<>(inserted(elements, at, element), moreHashes);
  }

  /// Returns a set that lacks `element`.
  public CanonicalSet<E> without(E element) {
    int at = indexOf(element);
    if (at < 0) {
      return this;
    }
    var fewerHashes = Arrays.copyOf(hashes, size() - 1);
    System.arraycopy(hashes, at + 1, fewerHashes, at, fewerHashes.length - at);
    return new CanonicalSet<>(removed(elements, at), fewerHashes);
  }

  static Object[] inserted(Object[] all, int at, Object element) {
    var more = Arrays.copyOf(all, all.length + 1);
    System.arraycopy(all, at, more, at + 1, all.length - at);
    more[at] = element;
    return more;
  }

  static Object[] removed(Object[] all, int at) {
    var fewer = Arrays.copyOf(all, all.length - 1);
    System.arraycopy(all, at + 1, fewer, at, fewer.length - at);
    return fewer;
  }

  /// Returns the position of an element, or -1 if the set lacks it.
  int indexOf(@Nullable Object element) {
    return element == null ? -1 : indexOf(element, element.hashCode());
  }

  private int indexOf(Object element, int hash) {
    for (int i = 0; i < hashes.length; i++) {
      if (hashes[i] == hash && element.equals(elements[i])) {
        return i;
      }
    }
    return -1;
  }

  @SuppressWarnings("unchecked") // only elements of type E are added
  E get(int index) {
    return (E) elements[index];
  }

  @Override
  public boolean contains(@Nullable Object element) {
    return indexOf(element) >= 0;
  }

  @Override
  public int size() {
    return elements.length;
  }

  @Override
  public Iterator<E> iterator() {
    return new IndexIterator<>(size(), this::get);
  }

  @Override
  public void clear() {
    throw new UnsupportedOperationException();
  }

  private Object writeReplace() {
    return new Serialised(elements);
  }
}
