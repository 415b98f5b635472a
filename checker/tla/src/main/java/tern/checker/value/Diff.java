package tern.checker.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.engine.Internal;

/// Finds the differences between two values, field by field.
///
/// Functions, including records and sequences, are compared key by key. For two sets, each element
/// that is in only one of the sets is a difference, and its path ends in `{}`.
public final class Diff {
  private final List<Difference> differences = new ArrayList<>();

  /// Whether two sequences of different lengths are one difference.
  private final boolean keepsResizedWhole;

  private Diff(boolean keepsResizedWhole) {
    this.keepsResizedWhole = keepsResizedWhole;
  }

  /// Returns all differences, in the order of the keys. The list is empty if `left` equals `right`.
  public static List<Difference> between(Value left, Value right) {
    Diff diff = new Diff(/* keepsResizedWhole= */ false);
    diff.compare("", left, right);
    return List.copyOf(diff.differences);
  }

  /// Returns the changes of the value at `path` in a step. A sequence whose length changes is one
  /// difference, because its elements may have moved.
  static List<Difference> ofStep(String path, Value before, Value after) {
    Diff diff = new Diff(/* keepsResizedWhole= */ true);
    diff.compare(path, before, after);
    return diff.differences;
  }

  private void compare(String path, Value left, Value right) {
    if (left.equals(right)) {
      return;
    }
    if (left instanceof SetOf a && right instanceof SetOf b) {
      differences.add(new Difference(path + Difference.SET_SUFFIX, without(a, b), without(b, a)));
    } else if (keepsResizedWhole
        && left instanceof Tuple a
        && right instanceof Tuple b
        && a.size() != b.size()) {
      differences.add(new Difference(path, left, right));
    } else if (isFunction(left) && isFunction(right) && related(left, right)) {
      compareByKey(path, mappings(left), mappings(right));
    } else {
      differences.add(new Difference(path, left, right));
    }
  }

  private void compareByKey(String path, Map<Value, Value> left, Map<Value, Value> right) {
    TreeSet<Value> keys = new TreeSet<>(left.keySet());
    keys.addAll(right.keySet());
    for (Value key : keys) {
      Value a = left.get(key);
      Value b = right.get(key);
      if (a == null || b == null) {
        differences.add(new Difference(childPath(path, key), a, b));
      } else {
        compare(childPath(path, key), a, b);
      }
    }
  }

  /// Whether two functions are worth comparing key by key: one is empty, or they have a key in
  /// common.
  private static boolean related(Value left, Value right) {
    Map<Value, Value> a = mappings(left);
    Map<Value, Value> b = mappings(right);
    return a.isEmpty() || b.isEmpty() || a.keySet().stream().anyMatch(b::containsKey);
  }

  static boolean isFunction(Value value) {
    return value instanceof Tuple || value instanceof Fn;
  }

  /// Returns the keys and values of a function or tuple, in the order of the keys.
  @Internal
  public static Map<Value, Value> mappings(Value function) {
    TreeMap<Value, Value> mappings = new TreeMap<>();
    switch (function) {
      case Tuple tuple -> {
        for (int i = 1; i <= tuple.size(); i++) {
          mappings.put(Int.of(i), tuple.at(i));
        }
      }
      case Fn fn -> {
        for (int i = 0; i < fn.size(); i++) {
          mappings.put(fn.domain().key(i), fn.value(i));
        }
      }
      default -> throw new IllegalArgumentException("not a function: " + function);
    }
    return mappings;
  }

  private static Value without(SetOf from, SetOf other) {
    return SetOf.of(from.elements().stream().filter(element -> !other.contains(element)).toList());
  }

  /// Returns the path of `f[key]`, given the path of `f`.
  static String childPath(String path, Value key) {
    if (key instanceof Str name && name.isFieldName()) {
      return path.isEmpty() ? name.text() : path + "." + name.text();
    }
    return path + "[" + key + "]";
  }
}
