package tern.engine.reflect;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;

/// An iterator over the elements at the positions from 0 to a size.
final class IndexIterator<E> implements Iterator<E> {
  private final int size;
  private final IntFunction<E> element;
  private int next;

  IndexIterator(int size, IntFunction<E> element) {
    this.size = size;
    this.element = element;
  }

  @Override
  public boolean hasNext() {
    return next < size;
  }

  @Override
  public E next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return element.apply(next++);
  }
}
