package tern.checker.engine;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// Assigns consecutive ids, from 0, to distinct values. Equal values get the same id. Thread-safe.
final class Interner<T> {
  /// The result of [#find] for a value that has no id.
  static final int ABSENT = -1;

  /// The bytes per entry: a map node, two slots of a half-full hash table, and a boxed id.
  private static final long ENTRY =
      Layout.object(Integer.BYTES + 3 * Layout.REFERENCE) + 2 * Layout.REFERENCE + Layout.INTEGER;

  private final ConcurrentMap<T, Integer> numbers = new ConcurrentHashMap<>();
  private final PagedArray<T> values = new PagedArray<>();
  private int size;

  /// The name in messages of a user's values, or null if the values are not watched for changes.
  private final @Nullable String watched;

  /// The [Fingerprint] of each watched value that has a modifiable part.
  private final PagedArray<Long> fingerprints = new PagedArray<>();

  Interner() {
    this(null);
  }

  /// Creates an interner that, unless `watched` is null, refuses to return a value that has changed
  /// since it got its id. This detects a change through any reference, not only through an
  /// argument.
  Interner(@Nullable String watched) {
    this.watched = watched;
  }

  int number(T value) {
    var known = numbers.get(value);
    return known != null ? known : numbers.computeIfAbsent(value, this::add);
  }

  /// Returns the id of a value, or [#ABSENT] if it has none.
  int find(Object value) {
    return numbers.getOrDefault(value, ABSENT);
  }

  /// Returns the value for an id that this interner has assigned.
  T value(int number) {
    var value = values.get(number);
    if (value == null) {
      throw new IllegalArgumentException("no value has the number " + number);
    }
    if (watched != null) {
      requireUnchanged(number, value);
    }
    return value;
  }

  /// Throws an [InvalidProtocolException] if any watched value has changed.
  void requireUnchanged() {
    for (int number = watched == null ? 0 : size(); number > 0; number--) {
      var unused = value(number - 1);
    }
  }

  private void requireUnchanged(int number, T value) {
    var fingerprint = fingerprints.get(number);
    if (fingerprint != null && Fingerprint.differs(fingerprint, value)) {
      throw Fingerprint.changed(watched + " was changed after the step that created it");
    }
  }

  synchronized int size() {
    return size;
  }

  /// Returns the interner's heap usage in bytes, excluding the values themselves.
  synchronized long bytes() {
    return size * ENTRY + values.bytes() + (watched == null ? 0 : fingerprints.bytes());
  }

  private int add(T value) {
    return add(value, watched == null ? Fingerprint.CONSTANT : Fingerprint.of(value));
  }

  private synchronized int add(T value, long fingerprint) {
    if (fingerprint != Fingerprint.CONSTANT) {
      fingerprints.set(size, fingerprint);
    }
    values.set(size, value);
    return size++;
  }
}
