package tern.engine.moves;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import tern.checker.engine.NodeSystem;

/// A global state whose nodes, channels and budget are decoded only when they are read. It records
/// which places of the state vector have been read.
final class LazyState<S> {
  /// For each place of each state, whether it has been read.
  private final boolean[] read;

  private final List<S> states;

  /// Creates `count` states, whose vectors follow each other in `vectors`.
  LazyState(TransitionCache<S, ?, ?, ?> cache, int[] vectors, int count) {
    int[] cells = Arrays.copyOf(vectors, count * cache.tree.places);
    this.read = new boolean[cells.length];
    this.states = new ArrayList<>(count);
    for (int first = 0; first < cells.length; first += cache.tree.places) {
      states.add(decode(cache, cells, first));
    }
  }

  /// Builds the state whose vector begins at the index `first` of `cells`.
  private <N, M> S decode(TransitionCache<S, N, M, ?> cache, int[] cells, int first) {
    return cache.system.state(
        new LazyList<>(cache.nodeCount(), node -> cache.value(node, readId(cells, first + node))),
        new LazyList<>(
            cache.links().size(),
            link -> cache.cachedMessages(readId(cells, first + cache.linkPlace(link)))),
        new LazyList<>(
            cache.system.purse().size(),
            counter -> cache.budget(readId(cells, first + cache.budgetPlace())).get(counter)));
  }

  /// Whether a system's [NodeSystem#state] keeps the lists that it is given without reading them.
  /// Only then do the places that have been read show what a predicate depends on.
  static <N, M> boolean isSupportedBy(NodeSystem<?, N, M, ?> system, int nodeCount, int linkCount) {
    var wasRead = new AtomicBoolean();
    try {
      var _ =
          system.state(
              unreadable(nodeCount, wasRead),
              unreadable(linkCount, wasRead),
              unreadable(system.purse().size(), wasRead));
      return !wasRead.get(); // the system may have caught the exception of a list
    } catch (Throwable e) {
      // A list has been read, or the system has a defect, which the search then reports.
      return false;
    }
  }

  /// Returns a list that sets `wasRead` and throws when one of its elements is read.
  private static <T> List<T> unreadable(int size, AtomicBoolean wasRead) {
    return new LazyList<>(
        size,
        index -> {
          wasRead.set(true);
          throw new IllegalArgumentException("this list has no element to read");
        });
  }

  S state(int index) {
    return states.get(index);
  }

  /// Returns the id in a place, and records that the place has been read.
  private int readId(int[] cells, int place) {
    read[place] = true;
    return cells[place];
  }

  boolean hasRead(int place) {
    return read[place];
  }

  /// A list that computes an element each time that it is read.
  private static final class LazyList<T> extends AbstractList<T> implements RandomAccess {
    private final int size;
    private final IntFunction<T> element;

    LazyList(int size, IntFunction<T> element) {
      this.size = size;
      this.element = element;
    }

    @Override
    public T get(int index) {
      return element.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
      return size;
    }
  }
}
