package tern.checker.engine.store;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.MergedTwins;
import tern.checker.engine.guard.ChangeWatch;
import tern.checker.engine.reflect.Details;
import tern.checker.engine.reflect.Details.Detail;
import tern.checker.engine.reflect.MutationFingerprint;
import tern.checker.engine.reflect.StructuralHash;

/// Assigns consecutive ids, from 0, to distinct values. Equal values get the same id. Thread-safe.
public final class Interner<T> {
  /// The result of [#find] for a value that has no id.
  public static final int ABSENT = -1;

  /// The bytes per entry: a map node, two slots of a half-full hash table, and a boxed id.
  private static final long ENTRY =
      ObjectSizes.object(Integer.BYTES + 3 * ObjectSizes.REFERENCE)
          + 2 * ObjectSizes.REFERENCE
          + ObjectSizes.INTEGER;

  private final ConcurrentMap<Object, Integer> numbers = new ConcurrentHashMap<>();
  private final PagedArray<T> values = new PagedArray<>();
  private int size;

  /// The name in messages of a user's values, or null if the values are not watched for changes.
  private final @Nullable String watched;

  /// The [MutationFingerprint] of each watched value that has a modifiable part.
  private final PagedArray<Long> fingerprints = new PagedArray<>();

  private final boolean hashesContent;

  /// The values' name in warnings, or null if their [Details] do not count.
  private @Nullable String name;

  /// The record of the twins that share an id, or null if twins get different ids.
  private @Nullable MergedTwins merged;

  private final PagedArray<List<Detail>> details = new PagedArray<>();
  private volatile boolean hasTwins;

  private record Key(Object value, int hash) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && Objects.equals(value, key.value);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  public Interner() {
    this(null);
  }

  /// Creates an interner that, unless `watched` is null, refuses to return a value that has changed
  /// since it got its id. This detects a change through any reference, not only through an
  /// argument.
  public Interner(@Nullable String watched) {
    this(watched, false);
  }

  private Interner(@Nullable String watched, boolean hashesContent) {
    this.watched = watched;
    this.hashesContent = hashesContent;
  }

  /// Returns an interner for a user's states or their components. It watches them, and does not
  /// rely on the hash codes of sets and maps; see [StructuralHash#hash].
  public static <T> Interner<T> ofStates() {
    return new Interner<>("a state", true);
  }

  /// Makes this new interner record [twins][Details] in `merged`, or keep them apart if it is null.
  public Interner<T> withTwins(String name, @Nullable MergedTwins merged) {
    this.name = name;
    this.merged = merged;
    return this;
  }

  @SuppressWarnings("ReferenceEquality") // a value is not its own twin
  public int number(T value) {
    var key = key(value);
    var known = numbers.get(key);
    int number = known != null ? known : numbers.computeIfAbsent(key, unused -> add(value));
    if (name != null && merged != null && value != values.get(number)) {
      var stored = Objects.requireNonNullElse(details.get(number), List.<Detail>of());
      if (merged.add(name, stored, Details.listed(value))) {
        hasTwins = true;
      }
    }
    return number;
  }

  /// Whether twins have got one id.
  public boolean hasTwins() {
    return hasTwins;
  }

  private Object key(Object value) {
    var key = hashesContent ? new Key(value, Long.hashCode(StructuralHash.hash(value))) : value;
    var apart = name == null || merged != null ? Set.of() : Details.of(value);
    return apart.isEmpty() ? key : List.of(key, apart);
  }

  /// Returns the id of a value, or [#ABSENT] if it has none.
  public int find(Object value) {
    return numbers.getOrDefault(key(value), ABSENT);
  }

  /// Returns the value for an id that this interner has assigned.
  public T value(int number) {
    var value = values.get(number);
    if (value == null) {
      throw new IllegalArgumentException("no value has the number " + number);
    }
    if (watched != null) {
      requireUnchanged(number, value);
    }
    return value;
  }

  /// Whether the watched value with the given id has a modifiable part.
  public boolean isModifiable(int number) {
    return fingerprints.get(number) != null;
  }

  /// Throws an `InvalidProtocolException` if any watched value has changed.
  public void requireUnchanged() {
    for (int number = watched == null ? 0 : size(); number > 0; number--) {
      var unused = value(number - 1);
    }
  }

  private void requireUnchanged(int number, T value) {
    var fingerprint = fingerprints.get(number);
    if (fingerprint != null && watched != null) {
      ChangeWatch.requireUnchanged(watched, value, fingerprint);
    }
  }

  public synchronized int size() {
    return size;
  }

  /// Returns the interner's heap usage in bytes, excluding the values themselves.
  public synchronized long bytes() {
    long entry =
        ENTRY + (hashesContent ? ObjectSizes.object(Integer.BYTES + ObjectSizes.REFERENCE) : 0);
    return size * entry + values.bytes() + (watched == null ? 0 : fingerprints.bytes());
  }

  private int add(T value) {
    int number =
        add(value, watched == null ? MutationFingerprint.CONSTANT : MutationFingerprint.of(value));
    var own = merged == null ? List.<Detail>of() : Details.listed(value);
    if (!own.isEmpty()) {
      details.set(number, List.copyOf(own));
    }
    return number;
  }

  private synchronized int add(T value, long fingerprint) {
    if (fingerprint != MutationFingerprint.CONSTANT) {
      fingerprints.set(size, fingerprint);
    }
    values.set(size, value);
    return size++;
  }
}
