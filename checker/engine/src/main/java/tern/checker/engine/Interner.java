package tern.checker.engine;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.Details;
import tern.checker.engine.reflect.Details.Detail;
import tern.checker.engine.reflect.StructuralHash;
import tern.checker.engine.store.ObjectSizes;
import tern.checker.engine.store.PagedArray;

/// Assigns consecutive ids, from 0, to distinct values. Equal values get the same id. Thread-safe.
@Internal
public final class Interner<T> {
  /// The result of [#find] for a value that has no id.
  public static final int ABSENT = -1;

  /// The bytes per entry: a map node, two slots of a half-full hash table, and a boxed id.
  private static final long ENTRY_BYTES =
      ObjectSizes.object(Integer.BYTES + 3 * ObjectSizes.REFERENCE)
          + 2 * ObjectSizes.REFERENCE
          + ObjectSizes.INTEGER;

  private final ConcurrentMap<Object, Integer> ids = new ConcurrentHashMap<>();
  private final PagedArray<T> values = new PagedArray<>();
  private int size;

  /// The values' name in error messages, or null if they are not watched for changes in place.
  private final @Nullable String watchedName;

  /// The [MutationFingerprint] of each watched value that has a modifiable part.
  private final PagedArray<Long> fingerprints = new PagedArray<>();

  private final Hashing hashing;
  private final Distinction distinction;

  /// The details of each stored value that has any, if the distinction is [Merging].
  private final PagedArray<List<Detail>> details = new PagedArray<>();

  private volatile boolean hasMerged;

  private enum Hashing {
    HASH_CODE,
    /// By the hash code, which is computed only once for a new value.
    STORED_HASH_CODE,
    /// By [StructuralHash#hash], which does not rely on the hash codes of sets and maps.
    STRUCTURAL
  }

  /// The treatment of values that are equal but [distinguishable][Details].
  private sealed interface Distinction {}

  /// Distinguishable values share an id, and their details are not read.
  private record Ignoring() implements Distinction {}

  /// Distinguishable values get different ids.
  private record Separating() implements Distinction {}

  /// Distinguishable values share an id, and their differences are recorded under `name`.
  private record Merging(String name, MergedValues merged) implements Distinction {}

  /// A value with its structural hash.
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

  /// Creates an interner for Tern's own values, which never change and which `equals` describes.
  public Interner() {
    this(/* watchedName= */ null, Hashing.HASH_CODE, new Ignoring());
  }

  private Interner(@Nullable String watchedName, Hashing hashing, Distinction distinction) {
    this.watchedName = watchedName;
    this.hashing = hashing;
    this.distinction = distinction;
  }

  /// Returns an interner for large values of Tern's own, most of which are new.
  static <T> Interner<T> hashingOnce() {
    return new Interner<>(/* watchedName= */ null, Hashing.STORED_HASH_CODE, new Ignoring());
  }

  /// Returns an interner that refuses to return a value that has changed since it got its id. This
  /// detects a change through any reference, not only through an argument.
  ///
  /// @param name the values' name in error messages
  public static <T> Interner<T> watching(String name) {
    return new Interner<>(name, Hashing.HASH_CODE, new Ignoring());
  }

  /// Returns an interner for a user's states or their components. It [watches][#watching] them, and
  /// does not rely on the hash codes of sets and maps; see [StructuralHash#hash].
  public static <T> Interner<T> ofStates() {
    return new Interner<>("a state", Hashing.STRUCTURAL, new Ignoring());
  }

  /// Returns an empty interner like this one, in which equal but [distinguishable][Details] values
  /// get different ids.
  public Interner<T> separating() {
    return new Interner<>(watchedName, hashing, new Separating());
  }

  /// Returns an empty interner like this one, in which equal but [distinguishable][Details] values
  /// share an id, and their differences are added to `merged`.
  ///
  /// @param name the values' name in warnings
  public Interner<T> merging(String name, MergedValues merged) {
    return new Interner<>(watchedName, hashing, new Merging(name, merged));
  }

  /// Returns the id of a value, and assigns one if it has none.
  @SuppressWarnings("ReferenceEquality") // a value cannot be distinguished from itself
  public int intern(T value) {
    var key = key(value);
    var known = ids.get(key);
    int id = known != null ? known : ids.computeIfAbsent(key, unused -> add(value));
    if (distinction instanceof Merging merging && value != values.get(id)) {
      var stored = Objects.requireNonNullElse(details.get(id), List.<Detail>of());
      if (merging.merged.add(merging.name, stored, Details.listed(value))) {
        hasMerged = true;
      }
    }
    return id;
  }

  /// Whether equal but distinguishable values have been given one id.
  public boolean hasMerged() {
    return hasMerged;
  }

  private Object key(Object value) {
    var key =
        switch (hashing) {
          case HASH_CODE -> value;
          case STORED_HASH_CODE -> new Key(value, value.hashCode());
          case STRUCTURAL -> new Key(value, Long.hashCode(StructuralHash.hash(value)));
        };
    var ownDetails = distinction instanceof Separating ? Details.of(value) : Set.of();
    return ownDetails.isEmpty() ? key : List.of(key, ownDetails);
  }

  /// Returns the id of a value, or [#ABSENT] if it has none.
  public int find(Object value) {
    return ids.getOrDefault(key(value), ABSENT);
  }

  /// Returns the value for an id that this interner has assigned.
  public T value(int id) {
    var value = values.get(id);
    if (value == null) {
      throw new IllegalArgumentException("no value has the number " + id);
    }
    if (watchedName != null) {
      requireUnchanged(id, value);
    }
    return value;
  }

  /// Whether the watched value with the given id has a modifiable part.
  public boolean isModifiable(int id) {
    return fingerprints.get(id) != null;
  }

  /// Throws an `InvalidProtocolException` if any watched value has changed.
  public void requireUnchanged() {
    if (watchedName != null) {
      for (int id = size() - 1; id >= 0; id--) {
        var unused = value(id);
      }
    }
  }

  private void requireUnchanged(int id, T value) {
    var fingerprint = fingerprints.get(id);
    if (fingerprint != null && watchedName != null) {
      ChangeWatch.requireUnchanged(watchedName, value, fingerprint);
    }
  }

  public synchronized int size() {
    return size;
  }

  /// Returns the interner's heap usage in bytes, excluding the values themselves.
  public synchronized long bytes() {
    long entry =
        ENTRY_BYTES
            + (hashing != Hashing.HASH_CODE
                ? ObjectSizes.object(Integer.BYTES + ObjectSizes.REFERENCE)
                : 0);
    return size * entry + values.bytes() + (watchedName == null ? 0 : fingerprints.bytes());
  }

  private int add(T value) {
    int id =
        append(
            value,
            watchedName == null ? MutationFingerprint.CONSTANT : MutationFingerprint.of(value));
    var own = distinction instanceof Merging ? Details.listed(value) : List.<Detail>of();
    if (!own.isEmpty()) {
      details.set(id, List.copyOf(own));
    }
    return id;
  }

  private synchronized int append(T value, long fingerprint) {
    if (fingerprint != MutationFingerprint.CONSTANT) {
      fingerprints.set(size, fingerprint);
    }
    values.set(size, value);
    return size++;
  }
}
