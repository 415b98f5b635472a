package tern.engine.reflect;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// An immutable map without nulls, whose keys are a [CanonicalSet].
public final class CanonicalMap<K, V> extends AbstractMap<K, V> implements Serializable {
  private static final long serialVersionUID = 1;
  private static final CanonicalMap<?, ?> EMPTY =
      new CanonicalMap<>(CanonicalSet.copyOf(Set.of()), new Object[0]);

  private final CanonicalSet<K> keys;

  @SuppressWarnings("serial") // like any map, it can be serialised if its values can
  private final Object[] values;

  private CanonicalMap(CanonicalSet<K> keys, Object[] values) {
    this.keys = keys;
    this.values = values;
  }

  /// Returns a map with the given entries.
  @SuppressWarnings("unchecked") // the empty map has no entry of another type
  public static <K, V> CanonicalMap<K, V> copyOf(Map<K, V> map) {
    if (map instanceof CanonicalMap<K, V> canonical) {
      return canonical;
    } else if (map.isEmpty()) {
      return (CanonicalMap<K, V>) EMPTY;
    }
    var keys = CanonicalSet.copyOf(map.keySet());
    var values = new Object[keys.size()];
    map.forEach((key, value) -> values[keys.indexOf(key)] = Objects.requireNonNull(value));
    return new CanonicalMap<>(keys, values);
  }

  /// Returns a map in which `key` has `value`.
  @SuppressWarnings("ReferenceEquality") // an equal value may differ in its order
  public CanonicalMap<K, V> with(K key, V value) {
    Objects.requireNonNull(value);
    int at = keys.indexOf(key);
    if (at < 0) {
      var more = keys.with(key);
      return new CanonicalMap<>(more, CanonicalSet.inserted(values, more.indexOf(key), value));
    } else if (values[at] == value) {
      return this;
    }
    var changed = values.clone();
    changed[at] = value;
    return new CanonicalMap<>(keys, changed);
  }

  /// Returns a map that lacks `key`.
  public CanonicalMap<K, V> without(K key) {
    int at = keys.indexOf(key);
    return at < 0 ? this : new CanonicalMap<>(keys.without(key), CanonicalSet.removed(values, at));
  }

  @SuppressWarnings("unchecked") // only values of type V are added
  private V value(int index) {
    return (V) values[index];
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    int at = keys.indexOf(key);
    return at < 0 ? null : value(at);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return keys.contains(key);
  }

  @Override
  public int size() {
    return values.length;
  }

  @Override
  public Set<K> keySet() {
    return keys;
  }

  @Override
  public void forEach(BiConsumer<? super K, ? super V> action) {
    for (int i = 0; i < values.length; i++) {
      action.accept(keys.get(i), value(i));
    }
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return values.length;
      }

      @Override
      public Iterator<Entry<K, V>> iterator() {
        return new IndexIterator<>(size(), i -> Map.entry(keys.get(i), value(i)));
      }
    };
  }

  @Override
  public void clear() {
    throw new UnsupportedOperationException();
  }
}
