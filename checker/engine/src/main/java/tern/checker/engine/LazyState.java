package tern.checker.engine;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.IntFunction;

/// A global state whose nodes, channels and budget are decoded only when they are read. It records
/// which places of the state vector have been read.
final class LazyState<S> {
  private final Set<Integer> read = new LinkedHashSet<>();
  private final S state;

  <N, M> LazyState(TransitionCache<S, N, M, ?> cache, int[] vector) {
    int[] cells = vector.clone();
    int nodes = cache.nodeCount();
    int budget = cache.tree.places - 1;
    this.state =
        cache.system.state(
            new Parts<>(nodes, i -> cache.value(i, cells[note(i)])),
            new Parts<>(budget - nodes, i -> cache.messages(cells[note(nodes + i)])),
            new Parts<>(
                cache.system.purse().size(), i -> cache.budget(cells[note(budget)]).get(i)));
  }

  /// Whether a system's [NodeSystem#state] keeps the lists that it is given without reading them.
  static boolean suits(TransitionCache<?, ?, ?, ?> cache) {
    var invalid = new int[cache.tree.places];
    Arrays.fill(invalid, Integer.MAX_VALUE);
    try {
      return new LazyState<>(cache, invalid).read.isEmpty();
    } catch (Throwable e) { // no part of that vector can be read
      return false;
    }
  }

  S state() {
    return state;
  }

  private synchronized int note(int place) {
    read.add(place);
    return place;
  }

  /// Returns a new set of the places read so far, in the order of their first reading.
  synchronized Set<Integer> read() {
    return new LinkedHashSet<>(read);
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
