package tern.engine.moves;

import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.engine.store.PairTable;
import tern.engine.store.SlowPath;

/// A predicate on a [LazyState], which is evaluated once for each combination of the places that it
/// reads. A pure predicate has the same value in all states that agree on those places.
/// Thread-safe.
final class CachedPredicate<S> {
  /// The cache may always have this many entries, and one more for every [#TESTS_PER_ENTRY] tests.
  /// It would otherwise be as large as the graph if the predicate reads nearly all of each state.
  private static final int FREE_ENTRIES = 1 << 20;

  private static final int TESTS_PER_ENTRY = 4;
  private static final long NO_KEY = -1;

  private final Predicate<LazyState<S>> predicate;
  private final String name;

  /// The number of states that the predicate takes: one, or two for a property of steps.
  private final int states;

  private final TransitionCache<S, ?, ?, ?> cache;
  private final LongAdder tests = new LongAdder();

  /// The results so far, or null if the predicate reads too much for a key.
  private volatile @Nullable Results results;

  /// Results whose key packs the ids at some places into 63 bits.
  private static final class Results {
    /// For each place, the bits that its ids have needed so far, or 0 if it has not been read.
    private final int[] neededBits;

    /// The places that have been read, and the number of bits that each has in a key.
    private final int[] places;

    private final int[] widths;
    private final PairTable trues = new PairTable();
    private final PairTable falses = new PairTable();

    Results(int[] neededBits) {
      this.neededBits = neededBits;
      this.places =
          IntStream.range(0, neededBits.length).filter(it -> neededBits[it] > 0).toArray();
      // The remaining bits are shared out, so that the ids can grow before the keys must change.
      int spare = (Long.SIZE - 1 - IntStream.of(neededBits).sum()) / Math.max(1, places.length);
      this.widths = IntStream.of(places).map(it -> neededBits[it] + spare).toArray();
    }

    /// Returns a state's key, or `NO_KEY` if one of its ids is too large.
    long key(int[] cells) {
      long key = 0;
      long excess = 0;
      for (int i = 0; i < places.length; i++) {
        long id = cells[places[i]];
        key = key << widths[i] | id;
        excess |= id >>> widths[i];
      }
      return excess == 0 ? key : NO_KEY;
    }

    /// Whether the keys include every place that has been read in `state`.
    boolean covers(LazyState<?> state) {
      for (int place = 0; place < neededBits.length; place++) {
        if (neededBits[place] == 0 && state.hasRead(place)) {
          return false;
        }
      }
      return true;
    }
  }

  static <S> CachedPredicate<S> of(
      TransitionCache<S, ?, ?, ?> cache, String name, Predicate<S> predicate) {
    return new CachedPredicate<>(cache, name, /* states= */ 1, it -> predicate.test(it.state(0)));
  }

  /// Creates a predicate on the given number of states, whose vectors [#test] takes as one.
  CachedPredicate(
      TransitionCache<S, ?, ?, ?> cache,
      String name,
      int states,
      Predicate<LazyState<S>> predicate) {
    this.name = name;
    this.states = states;
    this.cache = cache;
    this.predicate = predicate;
    this.results = new Results(new int[states * cache.tree.places]);
  }

  boolean test(int[] cells) {
    tests.increment();
    var known = lookUp(cells);
    return known != null ? known : SlowPath.call(() -> evaluateWithRenamings(cells));
  }

  /// Returns the cached result for a state, or null if there is none.
  private @Nullable Boolean lookUp(int[] cells) {
    var known = results;
    if (known != null) {
      long key = known.key(cells);
      if (known.trues.find(key) != PairTable.ABSENT) {
        return true;
      }
      if (known.falses.find(key) != PairTable.ABSENT) {
        return false;
      }
    }
    return null;
  }

  /// Evaluates the predicate. Under symmetry, also tests that renamed states have the same result.
  @SuppressWarnings("ReferenceEquality") // the results are replaced when another place is read
  private boolean evaluateWithRenamings(int[] cells) {
    if (cache.renamings == null) {
      return evaluate(cells);
    }
    while (true) {
      var known = results;
      cache.renamings.requireSymmetric(
          name,
          this::lookUpOrEvaluate,
          cells,
          states,
          cell -> known == null || known.neededBits[cell] > 0);
      if (known == results) {
        return lookUpOrEvaluate(cells);
      }
    }
  }

  private boolean lookUpOrEvaluate(int[] cells) {
    return Objects.requireNonNullElseGet(lookUp(cells), () -> evaluate(cells));
  }

  private boolean evaluate(int[] cells) {
    var state = new LazyState<>(cache, cells, states);
    boolean result = predicate.test(state);
    var known = results;
    if (known != null && (known.key(cells) == NO_KEY || !known.covers(state))) {
      known = widen(state, cells);
    }
    if (known != null) {
      var table = result ? known.trues : known.falses;
      if (table.size() < FREE_ENTRIES + tests.sum() / TESTS_PER_ENTRY) {
        table.add(known.key(cells));
      }
    }
    return result;
  }

  /// Replaces the results with empty ones whose keys also suit a given state.
  private synchronized @Nullable Results widen(LazyState<S> state, int[] cells) {
    var known = results;
    if (known != null) {
      int[] neededBits = known.neededBits.clone();
      for (int place = 0; place < neededBits.length; place++) {
        if (neededBits[place] > 0 || isInKey(state, place)) {
          int bits = Integer.SIZE - Integer.numberOfLeadingZeros(cells[place] | 1);
          neededBits[place] = Math.max(neededBits[place], bits);
        }
      }
      results = IntStream.of(neededBits).sum() < Long.SIZE ? new Results(neededBits) : null;
    }
    return results;
  }

  /// Whether the key must have a place. Under symmetry it has all members of a group or none, so
  /// that a known result is also that of the renamed states.
  private boolean isInKey(LazyState<S> state, int place) {
    return cache.renamings == null ? state.hasRead(place) : cache.renamings.readsLike(state, place);
  }

  long bytes() {
    var known = results;
    return known == null ? 0 : known.trues.bytes() + known.falses.bytes();
  }
}
