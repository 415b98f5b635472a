package tern.checker.value;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A TLA+ function whose domain is not 1..n. A record is a function whose domain consists of
/// strings. A function on 1..n is a [Tuple] instead.
public final class Fn implements Value {
  private final FunctionDomain domain;
  private final Value[] values;
  private final int hash;

  private Fn(FunctionDomain domain, Value[] values) {
    this.domain = domain;
    this.values = values;
    this.hash = Hashes.of(domain.hashCode(), values);
  }

  /// Returns the function with these mappings: a [Tuple] if its domain is 1..n, an [Fn] otherwise.
  static Value of(Map<? extends Value, ? extends Value> mappings) {
    TreeMap<Value, Value> sorted = new TreeMap<>(mappings);
    return ofOwned(
        FunctionDomain.of(sorted.keySet().toArray(new Value[0])),
        sorted.values().toArray(new Value[0]));
  }

  static Value record(Map<String, ? extends Value> fields) {
    TreeMap<Value, Value> sorted = new TreeMap<>();
    fields.forEach((name, value) -> sorted.put(new Str(name), value));
    return of(sorted);
  }

  /// Returns the function that maps the keys of `domain`, in order, to `values`. Takes ownership of
  /// the array.
  static Value ofOwned(FunctionDomain domain, Value[] values) {
    return domain.isSequence() ? Tuple.ofOwned(values) : new Fn(domain, values);
  }

  /// Returns the domain, in ascending order.
  public List<Value> keys() {
    return domain.keys();
  }

  /// Returns the values, in the order of [#keys].
  public List<Value> values() {
    return Collections.unmodifiableList(Arrays.asList(values));
  }

  /// Returns a function with the same domain and the given values, which are in the order of
  /// [#keys].
  public Fn withValues(List<Value> others) {
    if (others.size() != values.length) {
      throw new IllegalArgumentException(
          "expected one value for each key of " + keys() + ", found " + others.size());
    }
    return new Fn(domain, others.toArray(new Value[0]));
  }

  public int size() {
    return values.length;
  }

  /// Returns `f[key]`, or an empty result if `key` is not in the domain.
  public Optional<Value> get(Value key) {
    int index = domain.indexOf(key);
    return index < 0 ? Optional.empty() : Optional.of(values[index]);
  }

  /// Returns the field `name` of this record.
  ///
  /// @throws IllegalArgumentException if there is no such field
  public Value field(String name) {
    return get(new Str(name))
        .orElseThrow(
            () -> new IllegalArgumentException("no field " + name + " in the domain " + keys()));
  }

  /// Whether the domain consists only of strings.
  public boolean isRecord() {
    return domain.isRecord();
  }

  FunctionDomain domain() {
    return domain;
  }

  /// Returns the array of the values. Only an equal value may replace one.
  Value[] array() {
    return values;
  }

  Value value(int index) {
    return values[index];
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Fn that
            && hash == that.hash
            && domain.equals(that.domain)
            && Arrays.equals(values, that.values));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return ValueText.of(this);
  }
}
