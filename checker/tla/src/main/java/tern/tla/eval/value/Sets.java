package tern.tla.eval.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/// The operators on sets. A result is lazy if it may be far larger than its operands, or if an
/// operand that it would have to list is lazy.
public final class Sets {
  public static final Val NAT = new LazySet.Atoms(Atom.Kind.INTEGER, 0);
  public static final Val INT = new LazySet.Atoms(Atom.Kind.INTEGER, Integer.MIN_VALUE);
  public static final Val STRING = new LazySet.Atoms(Atom.Kind.STRING, Integer.MIN_VALUE);

  /// The size of the longest interval that is listed at once.
  private static final int SHORT_INTERVAL = 64;

  /// The size of the largest set whose permutations are listed.
  private static final int MAX_PERMUTED = 9;

  private Sets() {}

  public static Val interval(int first, int last) {
    long size = (long) last - first + 1;
    if (size <= 0) {
      return SetVal.EMPTY;
    } else if (size > SHORT_INTERVAL) {
      return new LazySet.Interval(first, last);
    }
    return first == 1 ? SetVal.oneTo(last) : SetVal.interval(first, (int) size);
  }

  public static Val subsets(Val set) {
    return new LazySet.Subsets(set.requireSet());
  }

  /// Returns `[keys -> range]`.
  public static Val functions(Val keys, Val range) {
    Val[] ranges = new Val[keys.set().size()];
    Arrays.fill(ranges, range.requireSet());
    return new LazySet.Functions(keys.set(), ranges);
  }

  /// Returns the set of functions that map each key into its own range.
  public static Val functions(SetVal keys, Val[] ranges) {
    for (Val range : ranges) {
      var _ = range.requireSet();
    }
    return new LazySet.Functions(keys, ranges);
  }

  public static Val sequences(Val set) {
    return new LazySet.SequencesOf(set.requireSet());
  }

  public static boolean isSubset(Val some, Val all) {
    return containsAll(all.requireSet(), some.set().elements);
  }

  static boolean containsAll(Val set, Val[] elements) {
    for (Val element : elements) {
      if (!set.contains(element)) {
        return false;
      }
    }
    return true;
  }

  /// Returns `a \cup b`.
  public static Val cup(Val a, Val b) {
    return a instanceof SetVal s && b instanceof SetVal t
        ? merge(s, t)
        : new LazySet.Union(a.requireSet(), b.requireSet());
  }

  /// Returns the union of any number of sets. It takes over the array.
  public static Val unionOf(Val[] sets) {
    boolean isLazy = false;
    for (Val set : sets) {
      isLazy |= set.requireSet() instanceof LazySet;
    }
    return isLazy ? new LazySet.Union(sets) : mergeAll(sets);
  }

  /// Returns `UNION sets`.
  public static Val unionOf(Val sets) {
    return mergeAll(sets.set().elements);
  }

  /// Returns `a \cap b`.
  public static Val cap(Val a, Val b) {
    return b instanceof SetVal && a instanceof LazySet
        ? filter(b, a::contains)
        : filter(a, b.requireSet()::contains);
  }

  public static Val difference(Val a, Val b) {
    if (a instanceof SetVal set && b instanceof SetVal other && other.size() == 1) {
      return without(set, set.indexOf(other.get(0)));
    }
    Val removed = b.requireSet();
    return filter(a, element -> !removed.contains(element));
  }

  private static SetVal without(SetVal set, int index) {
    if (index < 0) {
      return set;
    }
    Val[] rest = Arrays.copyOf(set.elements, set.size() - 1);
    System.arraycopy(set.elements, index + 1, rest, index, rest.length - index);
    return SetVal.ofSorted(rest, rest.length);
  }

  public static Val filter(Val set, Predicate<Val> test) {
    return set instanceof LazySet ? new LazySet.Filtered(set, test) : select(set.set(), test);
  }

  static SetVal select(SetVal set, Predicate<Val> test) {
    Val[] kept = new Val[set.size()];
    int size = 0;
    for (Val element : set.elements) {
      if (test.test(element)) {
        kept[size++] = element;
      }
    }
    return size == set.size() ? set : SetVal.ofSorted(kept, size);
  }

  /// Returns the union of two sets, by inserting the elements of the smaller into the larger.
  static SetVal merge(SetVal a, SetVal b) {
    SetVal large = a.size() < b.size() ? b : a;
    SetVal small = a.size() < b.size() ? a : b;
    Val[] merged = new Val[large.size() + small.size()];
    int size = 0;
    int copied = 0;
    for (Val element : small.elements) {
      int found = large.search(element, copied);
      if (found < 0) {
        System.arraycopy(large.elements, copied, merged, size, ~found - copied);
        size += ~found - copied;
        copied = ~found;
        merged[size++] = element;
      }
    }
    if (size == 0) {
      return large;
    }
    System.arraycopy(large.elements, copied, merged, size, large.size() - copied);
    return SetVal.ofSorted(merged, size + large.size() - copied);
  }

  static SetVal mergeAll(Val[] sets) {
    List<Val> elements = new ArrayList<>();
    for (Val set : sets) {
      Collections.addAll(elements, set.set().elements);
    }
    return SetVal.of(elements.toArray(new Val[0]));
  }

  /// Returns `Permutations(set)`.
  public static Val permutations(Val set) {
    SetVal keys = set.set();
    if (keys.size() > MAX_PERMUTED) {
      throw new Undefined("a set of over a million elements");
    }
    List<Val> all = new ArrayList<>();
    addPermutations(keys, keys, new Val[keys.size()], all);
    return new SetVal(all.toArray(new Val[0]));
  }

  /// Adds, in order, each way to fill the end of `results` with the `unused` keys.
  private static void addPermutations(SetVal keys, SetVal unused, Val[] results, List<Val> out) {
    if (unused.size() == 0) {
      out.add(new FunVal(keys, results.clone()));
    }
    for (int i = 0; i < unused.size(); i++) {
      results[keys.size() - unused.size()] = unused.get(i);
      addPermutations(keys, without(unused, i), results, out);
    }
  }
}
