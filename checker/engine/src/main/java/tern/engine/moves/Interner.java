package tern.engine.moves;

import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;
import tern.engine.store.CacheSlots;
import tern.engine.store.IntArray;
import tern.engine.store.ObjectSizes;
import tern.engine.store.PagedArray;
import tern.engine.store.SlowPath;
import tern.engine.system.ChangeWatch;
import tern.engine.system.MergedValues;
import tern.engine.system.MutationFingerprint;

/// Assigns consecutive ids, from 0, to distinct values. Equal values get the same id. Thread-safe.
public final class Interner<T> {
  /// The result of [#find] for a value that has no id.
  public static final int ABSENT = -1;

  /// The bytes per entry: a map node, two slots of a half-full hash table, and a boxed id.
  static final long ENTRY_BYTES =
      ObjectSizes.object(Integer.BYTES + 3 * ObjectSizes.REFERENCE)
          + 2 * ObjectSizes.REFERENCE
          + ObjectSizes.INTEGER;

  private static final int RECORDED_BITS = 10;

  private final ConcurrentMap<Object, Integer> ids = new ConcurrentHashMap<>();
  private final PagedArray<T> values = new PagedArray<>();
  private int size;

  /// The values' name in error messages, or null if they are not watched for changes in place.
  private final @Nullable String watchedName;

  /// The [MutationFingerprint] of each watched value that has a modifiable part.
  private final PagedArray<Long> fingerprints = new PagedArray<>();

  /// Whether the hash code of a new value is computed only once.
  private final boolean hashesOnce;

  /// The reader of a user's values, or null if `ids` has the values themselves.
  private final @Nullable ValueCodes codes;

  /// The record of the [distinguishable][Details] values that share an id, or null if none do.
  private final @Nullable Merging merging;

  /// The id for each [ValueCodes#id], and the upper half of the code of each stored value.
  private final IntArray idOfCode = new IntArray();

  private final IntArray upperCodes = new IntArray();

  /// Whether values have been merged that differ in more than the order of a hash collection.
  private volatile boolean hasMergedPromised;

  /// The place in which merged values are recorded.
  ///
  /// @param recorded a direct-mapped cache of the codes of the variants that are in the record
  private record Merging(String name, MergedValues merged, AtomicLongArray recorded) {}

  /// A value with its hash code.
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
    this(/* watchedName= */ null, /* hashesOnce= */ false, /* codes= */ null, /* merging= */ null);
  }

  private Interner(
      @Nullable String watchedName,
      boolean hashesOnce,
      @Nullable ValueCodes codes,
      @Nullable Merging merging) {
    this.watchedName = watchedName;
    this.hashesOnce = hashesOnce;
    this.codes = codes;
    this.merging = merging;
  }

  /// Returns an interner for large values of Tern's own, most of which are new.
  static <T> Interner<T> hashingOnce() {
    return new Interner<>(
        /* watchedName= */ null, /* hashesOnce= */ true, /* codes= */ null, /* merging= */ null);
  }

  /// Returns an interner that refuses to return a value that has changed since it got its id. This
  /// detects a change through any reference, not only through an argument.
  ///
  /// @param name the values' name in error messages
  public static <T> Interner<T> watching(String name) {
    return new Interner<>(name, /* hashesOnce= */ false, /* codes= */ null, /* merging= */ null);
  }

  /// Returns an interner that [watches][#watching] a user's values, and reads them with
  /// [ValueCodes].
  ///
  /// @param what the values' name in error messages
  /// @param name their name in the record of merged values
  /// @param merged the record of the equal but [distinguishable][Details] values that share an id,
  ///   or null to give such values different ids
  static <T> Interner<T> ofUser(String what, String name, @Nullable MergedValues merged) {
    var merging =
        merged == null ? null : new Merging(name, merged, new AtomicLongArray(1 << RECORDED_BITS));
    return new Interner<>(what, /* hashesOnce= */ false, new ValueCodes(merged == null), merging);
  }

  /// Returns an interner for a user's values, in which distinguishable ones get different ids.
  public static <T> Interner<T> separating() {
    return ofUser("a state", "a state", /* merged= */ null);
  }

  /// Returns the id of a value, and assigns one if it has none.
  public int intern(T value) {
    if (codes == null) {
      var key = key(value);
      var known = ids.get(key);
      return known != null
          ? known
          : ids.computeIfAbsent(key, _ -> add(value, /* mayChange= */ true));
    }
    return ValueCodes.id(internCoded(value));
  }

  /// Like [#intern], for a user's value. Returns the value's [code][ValueCodes], with this
  /// interner's id in it.
  long internCoded(T value) {
    long code = Objects.requireNonNull(codes).of(value);
    int id = idOfCode.getId(index(code));
    if (id == IntArray.NO_ID) {
      id = SlowPath.call(() -> addCoded(value, code));
    }
    if (merging != null
        && !hasMergedPromised
        && ValueCodes.form(code) != ValueCodes.form(upperCode(id))) {
      recordVariant(merging, stored(id), value, code);
    }
    return (code >>> Integer.SIZE << Integer.SIZE) | id;
  }

  private void recordVariant(Merging merging, T stored, T variant, long code) {
    if (merging.recorded.getAndSet(CacheSlots.of(code, RECORDED_BITS), code) != code
        && merging.merged.add(merging.name, stored, variant)) {
      hasMergedPromised = true;
    }
  }

  /// Interleaves the positive and negative ids of codes.
  private static int index(long code) {
    int id = ValueCodes.id(code);
    return (id << 1) ^ (id >> 31);
  }

  private synchronized int addCoded(T value, long code) {
    if (idOfCode.getId(index(code)) == IntArray.NO_ID) {
      upperCodes.set(size, (int) (code >>> Integer.SIZE));
      int id = add(value, (code & ValueCodes.MODIFIABLE) != 0);
      VarHandle.releaseFence(); // a thread that sees the id must also see the value
      idOfCode.setId(index(code), id);
    }
    return idOfCode.getId(index(code));
  }

  /// Returns the flags and the form in the [code][ValueCodes] of a stored value.
  long upperCode(int id) {
    VarHandle.acquireFence();
    return (long) upperCodes.get(id) << Integer.SIZE;
  }

  private Object key(Object value) {
    return hashesOnce ? new Key(value, value.hashCode()) : value;
  }

  /// Returns the id of a value, or [#ABSENT] if it has none.
  public int find(Object value) {
    return codes == null
        ? ids.getOrDefault(key(value), ABSENT)
        : idOfCode.getId(index(codes.of(value)));
  }

  /// Returns the value for an id that this interner has assigned.
  public T value(int id) {
    var value = stored(id);
    if (watchedName != null) {
      requireUnchanged(id, value);
    }
    return value;
  }

  /// Like [#value], but leaves the test for changes to [#requireUnchanged].
  T stored(int id) {
    var value = values.get(id);
    if (value == null) {
      throw new IllegalArgumentException("no value has the number " + id);
    }
    return value;
  }

  /// Throws an `InvalidProtocolException` if any watched value has changed.
  public void requireUnchanged() {
    if (watchedName != null) {
      for (int id = size() - 1; id >= 0; id--) {
        var _ = value(id);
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
    long key = hashesOnce ? ObjectSizes.object(Integer.BYTES + ObjectSizes.REFERENCE) : 0;
    long index =
        codes == null
            ? size * (ENTRY_BYTES + key)
            : codes.bytes() + idOfCode.bytes() + upperCodes.bytes();
    return index + values.bytes() + (watchedName == null ? 0 : fingerprints.bytes());
  }

  private int add(T value, boolean mayChange) {
    boolean watches = mayChange && watchedName != null;
    return append(value, watches ? MutationFingerprint.of(value) : MutationFingerprint.CONSTANT);
  }

  private synchronized int append(T value, long fingerprint) {
    if (fingerprint != MutationFingerprint.CONSTANT) {
      fingerprints.set(size, fingerprint);
    }
    values.set(size, value);
    return size++;
  }
}
