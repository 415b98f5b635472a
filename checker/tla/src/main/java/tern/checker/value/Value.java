package tern.checker.value;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;

/// An immutable TLA+ value in canonical form. Values are totally ordered.
///
/// The order is first by kind (booleans, integers, strings, sets, tuples, other functions). Sets,
/// tuples and functions are then ordered by size, and then element by element. `toString` returns a
/// TLA+ expression that TLC can read.
public sealed interface Value extends Comparable<Value> permits Bool, Int, Str, SetOf, Tuple, Fn {

  @Override
  default int compareTo(Value other) {
    return ValueOrder.compare(this, other);
  }

  /// Returns `TRUE` or `FALSE`.
  static Value of(boolean truth) {
    return truth ? Bool.TRUE : Bool.FALSE;
  }

  /// Returns the TLA+ integer with this value.
  static Value of(int number) {
    return Int.of(number);
  }

  /// Returns the TLA+ string with this text.
  static Value of(String text) {
    return new Str(text);
  }

  /// Returns the set of these elements; their order and any duplicates are ignored.
  static Value set(Value... elements) {
    return SetOf.of(Arrays.asList(elements));
  }

  /// Returns the set of these elements; their order and any duplicates are ignored.
  static Value set(Collection<? extends Value> elements) {
    return SetOf.of(elements);
  }

  /// Returns the tuple, or sequence, of these elements in order.
  static Value tuple(Value... elements) {
    return Tuple.of(Arrays.asList(elements));
  }

  /// Returns the tuple, or sequence, of these elements in order.
  static Value tuple(Collection<? extends Value> elements) {
    return Tuple.of(elements);
  }

  /// Returns the function with these mappings: a [Tuple] if its domain is 1..n, an [Fn] otherwise.
  static Value function(Map<? extends Value, ? extends Value> mappings) {
    return Fn.of(mappings);
  }

  /// Returns the record with these fields.
  static Value record(Map<String, ? extends Value> fields) {
    return Fn.record(fields);
  }
}
