package tern.tla.eval.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A set that can test an element without being listed, such as `Nat` or `[S -> T]`.
public abstract sealed class LazySet extends Val {
  /// The size of the largest set that TLC lists.
  private static final int MAX_LISTED = 1_000_000;

  private @Nullable SetVal listed;

  private LazySet() {}

  abstract boolean has(Val element);

  abstract SetVal list();

  /// Whether the set is known to be finite.
  public abstract boolean isListable();

  final SetVal listed() {
    if (listed == null) {
      listed = list();
    }
    return listed;
  }

  /// Whether a set of either form is known to be finite.
  public static boolean isListable(Val set) {
    return !(set instanceof LazySet lazy) || lazy.isListable();
  }

  private static int listableSize(double size) {
    if (size > MAX_LISTED) {
      throw new Undefined("a set of over a million elements");
    }
    return (int) size;
  }

  private static Undefined infinite() {
    return new Undefined("an infinite set");
  }

  /// `Nat`, `Int` or `STRING`.
  static final class Atoms extends LazySet {
    private final Atom.Kind kind;
    private final int leastRank;

    Atoms(Atom.Kind kind, int leastRank) {
      this.kind = kind;
      this.leastRank = leastRank;
    }

    @Override
    boolean has(Val element) {
      if (element instanceof Atom atom && atom.kind == kind) {
        return atom.rank >= leastRank;
      } else if (Atom.isUntypedModelValue(element)) {
        return false;
      }
      throw expected("of its set's type");
    }

    @Override
    SetVal list() {
      throw infinite();
    }

    @Override
    public boolean isListable() {
      return false;
    }
  }

  /// `first..last`.
  static final class Interval extends LazySet {
    private final int first;
    private final int last;

    Interval(int first, int last) {
      this.first = first;
      this.last = last;
    }

    @Override
    boolean has(Val element) {
      return !Atom.isUntypedModelValue(element)
          && element.integer() >= first
          && element.integer() <= last;
    }

    @Override
    SetVal list() {
      return SetVal.interval(first, listableSize(last + 1.0 - first));
    }

    @Override
    public boolean isListable() {
      return true;
    }
  }

  /// `SUBSET base`.
  static final class Subsets extends LazySet {
    private final Val base;

    Subsets(Val base) {
      this.base = base;
    }

    @Override
    boolean has(Val element) {
      return Sets.isSubset(element, base); // here TLC fails even for a model value
    }

    @Override
    SetVal list() {
      SetVal all = base.set();
      List<Val> subsets = new ArrayList<>(listableSize(Math.pow(2, all.size())));
      for (int size = 0; size <= all.size(); size++) {
        addSubsets(all, 0, new Val[size], 0, subsets);
      }
      return new SetVal(subsets.toArray(new Val[0]));
    }

    /// Adds each way to fill the rest of `chosen` with the elements from the position `from` on.
    private static void addSubsets(SetVal all, int from, Val[] chosen, int count, List<Val> out) {
      if (count == chosen.length) {
        out.add(SetVal.ofSorted(chosen.clone(), count));
        return;
      }
      for (int i = from; i + chosen.length - count <= all.size(); i++) {
        chosen[count] = all.get(i);
        addSubsets(all, i + 1, chosen, count + 1, out);
      }
    }

    @Override
    public boolean isListable() {
      return isListable(base);
    }
  }

  /// The functions with one domain, and a set of results for each key: `[S -> T]`, `[a : S, b : T]`
  /// or `S \X T`.
  static final class Functions extends LazySet {
    private final SetVal keys;
    private final Val[] ranges;

    Functions(SetVal keys, Val[] ranges) {
      this.keys = keys;
      this.ranges = ranges;
    }

    @Override
    boolean has(Val element) {
      if (Atom.isUntypedModelValue(element)) {
        return false;
      }
      FunVal function = element.function();
      Order.requireLikeDomains(function.domain, keys);
      boolean isMember = Order.equal(function.domain, keys);
      for (int i = 0; isMember && i < ranges.length; i++) {
        isMember = ranges[i].contains(function.results[i]);
      }
      return isMember;
    }

    @Override
    SetVal list() {
      double count = 1;
      for (Val range : ranges) {
        count *= range.set().size();
      }
      Val[] functions = new Val[listableSize(count)];
      for (int i = 0; i < functions.length; i++) {
        Val[] results = new Val[ranges.length];
        int digits = i; // the last key varies fastest, so the functions come out in order
        for (int key = ranges.length - 1; key >= 0; key--) {
          SetVal range = ranges[key].set();
          results[key] = range.get(digits % range.size());
          digits /= range.size();
        }
        functions[i] = new FunVal(keys, results);
      }
      return SetVal.ofSorted(functions, functions.length);
    }

    @Override
    public boolean isListable() {
      return Arrays.stream(ranges).allMatch(LazySet::isListable);
    }
  }

  /// `Seq(base)`.
  static final class SequencesOf extends LazySet {
    private final Val base;

    SequencesOf(Val base) {
      this.base = base;
    }

    @Override
    boolean has(Val element) {
      return !Atom.isUntypedModelValue(element) && Sets.containsAll(base, Sequences.items(element));
    }

    @Override
    SetVal list() {
      throw infinite();
    }

    @Override
    public boolean isListable() {
      return false;
    }
  }

  /// The union of some sets.
  static final class Union extends LazySet {
    private final Val[] sets;

    Union(Val... sets) {
      this.sets = sets;
    }

    @Override
    boolean has(Val element) {
      for (Val set : sets) {
        if (set.contains(element)) {
          return true;
        }
      }
      return false;
    }

    @Override
    SetVal list() {
      return Sets.mergeAll(sets);
    }

    @Override
    public boolean isListable() {
      return Arrays.stream(sets).allMatch(LazySet::isListable);
    }
  }

  /// The elements of a set that pass a test.
  static final class Filtered extends LazySet {
    private final Val base;
    private final Predicate<Val> test;

    Filtered(Val base, Predicate<Val> test) {
      this.base = base;
      this.test = test;
    }

    @Override
    boolean has(Val element) {
      return base.contains(element) && test.test(element.concrete());
    }

    @Override
    SetVal list() {
      return Sets.select(base.set(), test);
    }

    @Override
    public boolean isListable() {
      return isListable(base);
    }
  }
}
