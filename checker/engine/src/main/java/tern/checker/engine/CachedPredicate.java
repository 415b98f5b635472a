package tern.checker.engine;

import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/// A predicate on a [LazyState], which is evaluated once for each distinct combination of the
/// places that it reads. Thread-safe.
///
/// The results form a decision tree. Each inner vertex names a place, and has a child for each id
/// that has occurred there. A pure predicate gives the same result in all states that agree on the
/// places that it has read, so a leaf holds for every state that reaches it.
final class CachedPredicate<S> {
  private static final int ROOT = 0;
  private static final int TRUE = -1;
  private static final int FALSE = -2;

  /// The tree may always grow to this number of vertices, and beyond it by one for every four
  /// tests. It would otherwise outgrow the states if the predicate reads nearly all of each.
  private static final int FREE_VERTICES = 1 << 19;

  private final TransitionCache<S, ?, ?, ?> cache;
  final Predicate<S> predicate;

  /// Numbers the vertices below the root by their parent and the id at the parent's place.
  private final PairTable children = new PairTable();

  /// For each vertex: its place plus 1, `TRUE`, `FALSE`, or 0 while it is being added.
  private final Ints labels = new Ints();

  private final LongAdder tests = new LongAdder();

  CachedPredicate(TransitionCache<S, ?, ?, ?> cache, Predicate<S> predicate) {
    this.cache = cache;
    this.predicate = predicate;
  }

  boolean test(int[] cells) {
    tests.increment();
    int vertex = ROOT;
    int label = labels.get(ROOT);
    while (label > 0) {
      vertex = children.find(PairTable.pair(vertex, cells[label - 1]));
      label = vertex == PairTable.ABSENT ? 0 : labels.get(vertex);
    }
    return label == 0 ? evaluate(cells) : label == TRUE;
  }

  private boolean evaluate(int[] cells) {
    var lazy = new LazyState<>(cache, cells);
    boolean result = predicate.test(lazy.state());
    if (children.size() < FREE_VERTICES + tests.sum() / 4) {
      add(cells, lazy.read(), result);
    }
    return result;
  }

  /// Follows the tree as far as it goes, and continues the path with the other places in `read`.
  private synchronized void add(int[] cells, Set<Integer> read, boolean result) {
    for (int vertex = ROOT; labels.get(vertex) >= 0; ) {
      if (labels.get(vertex) == 0) {
        labels.set(vertex, read.isEmpty() ? (result ? TRUE : FALSE) : read.iterator().next() + 1);
      } else {
        int place = labels.get(vertex) - 1;
        read.remove(place);
        vertex = children.number(vertex, cells[place]);
      }
    }
  }

  long bytes() {
    return children.bytes() + labels.bytes();
  }
}
