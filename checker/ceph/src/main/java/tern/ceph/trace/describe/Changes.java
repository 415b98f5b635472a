package tern.ceph.trace.describe;

import io.vavr.collection.Traversable;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects lines that describe how a part of the state has changed in one step.
///
/// @param <T> the part that is compared

abstract class Changes<T> {
  /// A callback for a changed entry of a map, which receives the key with its old and new values.
  /// The old value is null for an added key, and the new value is null for a removed key.
  @FunctionalInterface
  interface Change<K, V> {
    void accept(K key, @Nullable V was, @Nullable V is);
  }

  final T before;
  final T after;
  final List<String> lines = new ArrayList<>();

  Changes(T before, T after) {
    this.before = before;
    this.after = after;
  }

  final void say(String line) {
    lines.add(line);
  }

  final void sayIf(boolean condition, String line) {
    if (condition) {
      say(line);
    }
  }

  /// Adds the line `subject: was → is` if the two values differ.
  final void sayChange(String subject, Object was, Object is) {
    sayIf(!was.equals(is), subject + ": " + was + " → " + is);
  }

  final boolean differs(Function<T, @Nullable Object> field) {
    return !Objects.equals(field.apply(before), field.apply(after));
  }

  /// Returns the elements that the step has added to a field.
  final <E> Vector<E> added(Function<T, Traversable<E>> field) {
    return without(field.apply(after), field.apply(before));
  }

  /// Returns the elements that the step has removed from a field.
  final <E> Vector<E> removed(Function<T, Traversable<E>> field) {
    return without(field.apply(before), field.apply(after));
  }

  /// Returns the elements of `all` that remain after removing one occurrence of each element of
  /// `some`.
  static <E> Vector<E> without(Traversable<E> all, Traversable<E> some) {
    return some.foldLeft(all.toVector(), Vector::remove);
  }

  /// Calls `change` for each entry that the step has added, removed or modified in the map that
  /// `field` selects. The entries are visited in key order.
  final <K, V> void each(Function<T, TreeMap<K, V>> field, Change<K, V> change) {
    eachDifference(field.apply(before), field.apply(after), change);
  }

  /// Calls `change` for each key whose entry differs between two maps, in key order. A null map
  /// counts as empty.
  static <K, V> void eachDifference(
      @Nullable TreeMap<K, V> old, @Nullable TreeMap<K, V> now, Change<K, V> change) {
    var keys = new java.util.TreeSet<K>();
    Stream.of(old, now).filter(Objects::nonNull).forEach(map -> map.keySet().forEach(keys::add));
    for (var key : keys) {
      var was = old == null ? null : old.get(key).getOrNull();
      var is = now == null ? null : now.get(key).getOrNull();
      if (!Objects.equals(was, is)) {
        change.accept(key, was, is);
      }
    }
  }
}
