package tern.checker.engine;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/// A global state whose nodes, channels and budget are decoded only when they are read. It records
/// which places of the state vector have been read.
final class LazyState<S> {
  private final boolean[] read;
  private final List<S> states;

  /// Creates `count` states, whose vectors follow each other in `vector`.
  LazyState(TransitionCache<S, ?, ?, ?> cache, int[] vector, int count) {
    int[] cells = Arrays.copyOf(vector, count * cache.tree.places);
    this.read = new boolean[cells.length];
    this.states = new ArrayList<>(count);
    for (int first = 0; first < cells.length; first += cache.tree.places) {
      states.add(decode(cache, cells, first));
    }
  }

  private <N, M> S decode(TransitionCache<S, N, M, ?> cache, int[] cells, int first) {
    int nodes = cache.nodeCount();
    int budgetPlace = cache.tree.places - 1;
    return cache.system.state(
        new Parts<>(nodes, i -> cache.value(i, cells[markRead(first + i)])),
        new Parts<>(
            budgetPlace - nodes, i -> cache.cachedMessages(cells[markRead(first + nodes + i)])),
        new Parts<>(
            cache.system.purse().size(),
            i -> cache.budget(cells[markRead(first + budgetPlace)]).get(i)));
  }

  /// Whether a system's [NodeSystem#state] keeps the lists that it is given without reading them.
  static boolean suits(TransitionCache<?, ?, ?, ?> cache) {
    var invalid = new int[cache.tree.places];
    Arrays.fill(invalid, Integer.MAX_VALUE);
    try {
      return Arrays.equals(new LazyState<>(cache, invalid, 1).read, new boolean[invalid.length]);
    } catch (Throwable e) { // no part of that vector can be read
      return false;
    }
  }

  S state(int index) {
    return states.get(index);
  }

  /// Records that a place has been read, and returns it.
  private int markRead(int place) {
    read[place] = true;
    return place;
  }

  boolean hasRead(int place) {
    return read[place];
  }

  private static final class Parts<T> extends AbstractList<T> implements RandomAccess {
    private final int size;
    private final IntFunction<T> part;

    Parts(int size, IntFunction<T> part) {
      this.size = size;
      this.part = part;
    }

    @Override
    public T get(int index) {
      return part.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
      return size;
    }
  }
}
