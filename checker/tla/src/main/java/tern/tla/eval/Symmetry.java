package tern.tla.eval;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.engine.store.CacheSlots;
import tern.engine.store.PairTable;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Order;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// Finds the least image of a state under the [Permutations] of a `SYMMETRY`. States are compared
/// variable by variable, in TLC's order. Not thread-safe.
///
/// The first variable is least under only some permutations, and only these are candidates for the
/// second. Soon a single one is left. The least image of a value under a set of candidates is
/// cached, so most states cost one lookup for each variable. The caches have a fixed size, and only
/// least images enter the pool.
public final class Symmetry {
  private static final int CACHE_BITS = 16;

  private final Permutations permutations;
  private final Pool pool;
  private final int[] least;

  /// Each set of candidates that has arisen.
  private final Map<BitSet, Candidates> candidateSets = new HashMap<>();

  private final Candidates all;

  /// The choices by the id of the candidates and the number of a value.
  private final Cache<Choice> choices = new Cache<>();

  /// The images of the parts of values, by the permutation and the number of the part.
  private final Cache<Val> images = new Cache<>();

  /// Some permutations, as their indices.
  private record Candidates(int id, BitSet indices) {}

  /// The number of a value's least image, and the candidates that yield it.
  private record Choice(int image, Candidates remaining) {}

  /// A direct-mapped cache whose keys are pairs of numbers.
  private static final class Cache<T> {
    private final long[] keys = new long[1 << CACHE_BITS];
    private final @Nullable Object[] values = new Object[keys.length];

    @SuppressWarnings("unchecked") // only `put` stores a value
    @Nullable T get(long key) {
      int slot = CacheSlots.of(key, CACHE_BITS);
      return keys[slot] == key ? (T) values[slot] : null;
    }

    T put(long key, T value) {
      int slot = CacheSlots.of(key, CACHE_BITS);
      keys[slot] = key;
      values[slot] = value;
      return value;
    }
  }

  public Symmetry(Permutations permutations, TranslatedSpec spec) {
    this.permutations = permutations;
    this.pool = spec.numbering().pool();
    this.least = new int[spec.width()];
    var indices = new BitSet();
    indices.set(0, permutations.count());
    this.all = candidates(indices);
  }

  /// Returns the least image of a state, which is valid until the next call. A state whose images
  /// have no order stands for itself.
  public int[] leastImage(int[] state) {
    try {
      var candidates = all;
      for (int i = 0; i < least.length; i++) {
        long key = PairTable.pair(candidates.id(), state[i]);
        var choice = choices.get(key);
        if (choice == null) {
          choice = choices.put(key, choose(candidates, pool.get(state[i])));
        }
        least[i] = choice.image();
        candidates = choice.remaining();
      }
      return least;
    } catch (Undefined _) {
      return state;
    }
  }

  private Choice choose(Candidates candidates, Val value) {
    var indices = candidates.indices();
    var remaining = new BitSet();
    Val best = null;
    for (int i = indices.nextSetBit(0); i >= 0; i = indices.nextSetBit(i + 1)) {
      Val image = image(i, value);
      int order = best == null ? -1 : Order.compare(image, best);
      if (order < 0) {
        best = image;
        remaining.clear();
      }
      remaining.set(i, order <= 0);
    }
    return new Choice(pool.number(Objects.requireNonNull(best)), candidates(remaining));
  }

  private Candidates candidates(BitSet indices) {
    return candidateSets.computeIfAbsent(
        indices, _ -> new Candidates(candidateSets.size(), indices));
  }

  /// Returns the image of a value of the pool, which is the same object if nothing changes.
  @SuppressWarnings("ReferenceEquality") // an unchanged value keeps its number
  private Val image(int permutation, Val value) {
    if (permutation == Permutations.IDENTITY) {
      return value;
    } else if (value instanceof Atom atom) {
      return permutations.image(permutation, atom);
    } else if (value instanceof FunVal function) {
      Val[] results = new Val[function.size()];
      boolean isSame = true;
      for (int i = 0; i < results.length; i++) {
        results[i] = imageOfPart(permutation, function.result(i));
        isSame &= results[i] == function.result(i);
      }
      var domain = function.keys();
      Val[] keys = imagesOfElements(permutation, domain);
      if (keys == null) {
        return isSame ? function : new FunVal(domain, results);
      }
      return function(imageOfPart(permutation, domain).set(), keys, results);
    }
    Val[] elements = imagesOfElements(permutation, value.set());
    return elements == null ? value : SetVal.of(elements);
  }

  private static FunVal function(SetVal domain, Val[] keys, Val[] results) {
    Val[] sorted = new Val[keys.length];
    for (int i = 0; i < keys.length; i++) {
      sorted[domain.indexOf(keys[i])] = results[i];
    }
    return new FunVal(domain, sorted);
  }

  /// Returns the image of each element of a set, or null if each is its own.
  @SuppressWarnings("ReferenceEquality") // an unchanged value keeps its number
  private Val @Nullable [] imagesOfElements(int permutation, SetVal set) {
    Val[] elements = new Val[set.size()];
    boolean isSame = true;
    for (int i = 0; i < elements.length; i++) {
      elements[i] = imageOfPart(permutation, set.get(i));
      isSame &= elements[i] == set.get(i);
    }
    return isSame ? null : elements;
  }

  private Val imageOfPart(int permutation, Val part) {
    if (part instanceof Atom) {
      return image(permutation, part);
    }
    long key = PairTable.pair(permutation, pool.number(part));
    Val known = images.get(key);
    return known != null ? known : images.put(key, image(permutation, part));
  }
}
