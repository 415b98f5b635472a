package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.store.IntArray;
import tern.checker.engine.store.Interner;
import tern.checker.engine.store.PagedArray;
import tern.checker.engine.store.PairTable;
import tern.checker.engine.store.SlowPath;

/// Applies a [NodeSymmetry] to state vectors. Each value is summarised once, and renamed once for
/// each renaming. Thread-safe.
final class RenamingCache<T> {
  final NodeSymmetry<T> symmetry;
  private final TransitionCache<?, ?, ?, ?> cache;
  private final Interner<Renaming> renamings = new Interner<>();
  private final List<Place<T>> places;
  private final Memo messages = new Memo(new PairTable(), new IntArray());

  private record Place<T>(PagedArray<T> summaries, Memo renamed) {}

  /// The ids of renamed values, plus 1, for each pair of a renaming's id and a value's id.
  private record Memo(PairTable pairs, IntArray results) {
    int get(int renaming, int id, Supplier<Integer> first) {
      int pair = pairs.number(renaming, id);
      if (results.get(pair) == 0) {
        results.set(pair, 1 + SlowPath.call(first));
      }
      return results.get(pair) - 1;
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // equals compares the contents
  private record Renaming(int[] targets) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Renaming it && Arrays.equals(targets, it.targets);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(targets);
    }
  }

  RenamingCache(NodeSymmetry<T> symmetry, TransitionCache<?, ?, ?, ?> cache) {
    this.symmetry = symmetry;
    this.cache = cache;
    this.places =
        Stream.generate(
                () -> new Place<T>(new PagedArray<>(), new Memo(new PairTable(), new IntArray())))
            .limit(cache.tree.places)
            .toList();
  }

  /// Returns the vector of a state's representative, whose inner cells are yet to be computed.
  int[] representative(int[] cells) {
    var summaries = new ArrayList<T>(places.size());
    for (int i = 0; i < places.size(); i++) {
      int place = i;
      var known = places.get(place).summaries;
      summaries.add(
          known.get(
              cells[place], () -> symmetry.summary(place, cache.ids.valueAt(place, cells[place]))));
    }
    return rename(cells, 1, symmetry.toRepresentative(summaries));
  }

  /// Renames the given number of states, whose vectors follow each other in `cells`.
  private int[] rename(int[] cells, int states, int[] targets) {
    int renaming = renamings.number(new Renaming(targets));
    int[] result = cells.clone();
    for (int first = 0; first < states * targets.length; first += targets.length) {
      for (int i = 0; i < cache.ids.budgetPlace(); i++) {
        int place = i;
        int id = cells[first + place];
        result[first + targets[place]] =
            places.get(place).renamed.get(renaming, id, () -> rename(place, id, renaming, targets));
      }
    }
    return result;
  }

  private int rename(int place, int id, int renaming, int[] targets) {
    var ids = cache.ids;
    if (place < cache.nodeCount()) {
      return ids.intern(targets[place], symmetry.rename(ids.valueAt(place, id), targets));
    }
    var sent = new ArrayList<Integer>();
    for (int message : ids.contents.value(id)) {
      sent.add(messages.get(renaming, message, () -> rename(ids.messages, message, targets)));
    }
    return ids.contents.sorted(targets[place] - cache.nodeCount(), sent);
  }

  private <V> int rename(Interner<V> values, int id, int[] targets) {
    return values.number(symmetry.rename(values.value(id), targets));
  }

  /// Throws unless a test of the given number of states has one outcome under all trial renamings.
  void requireSymmetric(String name, Predicate<int[]> test, int[] cells, int states) {
    var outcome = CurrentViolations.outcome(() -> test.test(cells));
    for (int[] renaming : symmetry.trials()) {
      int[] other = rename(cells, states, renaming);
      if (!outcome.equals(CurrentViolations.outcome(() -> test.test(other)))) {
        throw symmetry.broken(
            name + " has different values", cache.state(cells), cache.state(other));
      }
    }
  }

  /// Whether a state has read a place, or a place that a trial renaming turns it into.
  boolean readsLike(LazyState<?> state, int cell) {
    int place = cell % places.size();
    return state.hasRead(cell)
        || symmetry.trials().stream().anyMatch(it -> state.hasRead(cell - place + it[place]));
  }
}
