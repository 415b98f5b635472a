package tern.tla.eval.value;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.engine.store.SlowPath;

/// Numbers the values of one spec, so that equal values have the same positive number. A state is
/// then an array of numbers, and a search needs no fingerprints.
///
/// Thread-safe: a known value is found without a lock.
public final class Pool {
  private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);

  /// The values that every pool has, under the same numbers.
  private static final List<Val> COMMON = numberCommonValues();

  private final Map<String, Atom> strings = new ConcurrentHashMap<>();
  private final Map<String, Atom> modelValues = new ConcurrentHashMap<>();
  private final Map<String, Atom> opaques = new ConcurrentHashMap<>();
  private final Map<String, Integer> ranks = new ConcurrentHashMap<>();
  private volatile boolean hasUnrankedString;

  private volatile Val[] values = new Val[1 << 12];

  /// A hash table with linear probing. A slot has a value's hash above its number, or is 0.
  private volatile long[] slots = new long[1 << 13];

  private int size = 1;

  /// Creates a pool.
  ///
  /// @param names the strings and the model values of the spec, in TLC's order
  public Pool(List<String> names) {
    for (String name : names) {
      ranks.putIfAbsent(name, ranks.size());
    }
    for (Val value : COMMON) {
      store(value, hash(value));
    }
  }

  private static List<Val> numberCommonValues() {
    List<Val> common = new ArrayList<>(List.of(Atom.FALSE, Atom.TRUE));
    common.addAll(List.of(Atom.smallIntegers()));
    common.addAll(List.of(SetVal.smallRanges()));
    for (int i = 0; i < common.size(); i++) {
      common.get(i).number = i + 1;
    }
    return List.copyOf(common);
  }

  public Val get(int number) {
    return values[number];
  }

  /// Returns a bound on the numbers so far.
  public synchronized int size() {
    return size;
  }

  public int number(Val value) {
    if (value.number == 0) {
      var _ = SlowPath.call(() -> assignNumber(value));
    }
    return value.number;
  }

  /// Returns the pool's own object for a value.
  public Val share(Val value) {
    return get(number(value));
  }

  public Atom string(String text) {
    Atom string = label(text);
    if (string.rank == Atom.UNRANKED && !hasUnrankedString) {
      hasUnrankedString = true;
    }
    return string;
  }

  /// Returns a string that does not enter the values of the spec, such as the name of an action.
  public Atom label(String text) {
    Atom known = strings.get(text);
    return known != null ? known : named(strings, Atom.Kind.STRING, text);
  }

  public Atom modelValue(String name) {
    return named(modelValues, Atom.Kind.MODEL_VALUE, name);
  }

  /// Returns the [opaque][Atom.Kind#OPAQUE] value with this text.
  public Atom opaque(String text) {
    return named(opaques, Atom.Kind.OPAQUE, text);
  }

  private synchronized Atom named(Map<String, Atom> known, Atom.Kind kind, String text) {
    if (!known.containsKey(text)) {
      if (kind == Atom.Kind.MODEL_VALUE) {
        ranks.putIfAbsent(text, ranks.size());
      }
      var atom = new Atom(kind, ranks.getOrDefault(text, Atom.UNRANKED), text);
      atom.number = size;
      store(atom, mix(hash(atom), text.hashCode()));
      known.put(text, atom);
    }
    return Objects.requireNonNull(known.get(text));
  }

  /// Returns a set whose order is sure to be TLC's. That of a string which is built at run time
  /// depends on when TLC first meets it.
  public SetVal inKnownOrder(Val set) {
    if (hasUnrankedString && set.set().size() > 1 && hasUnranked(set.set())) {
      throw new Undefined("a CHOOSE or a fold among strings that are built at run time");
    }
    return set.set();
  }

  private static boolean hasUnranked(Val value) {
    return switch (value) {
      case Atom atom -> atom.kind == Atom.Kind.STRING && atom.rank == Atom.UNRANKED;
      case FunVal it ->
          hasUnranked(it.domain) || Arrays.stream(it.results).anyMatch(Pool::hasUnranked);
      default -> Arrays.stream(value.set().elements).anyMatch(Pool::hasUnranked);
    };
  }

  private Val assignNumber(Val value) {
    value.number = find(value.concrete());
    return value;
  }

  private int find(Val value) {
    int hash = hash(value);
    Val known = lookUp(value, hash);
    return known != null ? known.number : add(value, hash);
  }

  private @Nullable Val lookUp(Val value, int hash) {
    long[] table = slots;
    for (int i = hash & (table.length - 1); ; i = (i + 1) & (table.length - 1)) {
      long slot = (long) SLOT.getAcquire(table, i);
      if (slot == 0) {
        return null;
      } else if ((int) (slot >>> Integer.SIZE) == hash && isSame(get((int) slot), value)) {
        return get((int) slot);
      }
    }
  }

  private synchronized int add(Val value, int hash) {
    Val known = lookUp(value, hash); // another thread may just have added it
    if (known != null) {
      return known.number;
    }
    Val own = withSharedParts(value);
    own.number = size;
    store(own, hash);
    return own.number;
  }

  private Val withSharedParts(Val value) {
    if (value instanceof FunVal function) {
      return new FunVal((SetVal) share(function.domain), shareAll(function.results));
    }
    return value instanceof SetVal set ? new SetVal(shareAll(set.elements)) : value;
  }

  private Val[] shareAll(Val[] parts) {
    Val[] shared = new Val[parts.length];
    for (int i = 0; i < parts.length; i++) {
      shared[i] = get(parts[i].number);
    }
    return shared;
  }

  private void store(Val value, int hash) {
    if (size == values.length) {
      values = Arrays.copyOf(values, size + size / 2);
    }
    values[size] = value;
    if (size > slots.length / 3 * 2) {
      long[] larger = new long[2 * slots.length];
      for (long slot : slots) {
        if (slot != 0) {
          insert(larger, slot);
        }
      }
      slots = larger;
    }
    insert(slots, (long) hash << Integer.SIZE | size++);
  }

  private static void insert(long[] table, long slot) {
    int i = (int) (slot >>> Integer.SIZE) & (table.length - 1);
    while (table[i] != 0) {
      i = (i + 1) & (table.length - 1);
    }
    SLOT.setRelease(table, i, slot);
  }

  /// Hashes a concrete value by the numbers of its parts, which it thereby numbers.
  private int hash(Val value) {
    if (value instanceof FunVal function) {
      return hashAll(number(function.domain), function.results);
    } else if (value instanceof SetVal set) {
      return hashAll(-1, set.elements);
    }
    return mix(0, ((Atom) value).rank);
  }

  private int hashAll(int seed, Val[] parts) {
    int hash = mix(seed, parts.length);
    for (Val part : parts) {
      hash = mix(hash, number(part));
    }
    return hash;
  }

  private static int mix(int hash, int more) {
    int mixed = (hash + more) * 0x9E3779B1;
    return mixed ^ (mixed >>> 15);
  }

  /// Whether two values whose parts have numbers are equal.
  private static boolean isSame(Val known, Val value) {
    if (known instanceof FunVal f && value instanceof FunVal g) {
      return f.domain.number == g.domain.number && haveSameNumbers(f.results, g.results);
    } else if (known instanceof SetVal s && value instanceof SetVal t) {
      return haveSameNumbers(s.elements, t.elements);
    }
    // Any other atom than an integer has its number from the start.
    return known instanceof Atom a
        && value instanceof Atom b
        && a.kind == b.kind
        && a.rank == b.rank;
  }

  private static boolean haveSameNumbers(Val[] some, Val[] others) {
    boolean isSame = some.length == others.length;
    for (int i = 0; isSame && i < some.length; i++) {
      isSame = some[i].number == others[i].number;
    }
    return isSame;
  }
}
