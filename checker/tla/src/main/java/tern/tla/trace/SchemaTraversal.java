package tern.tla.trace;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// Helpers for traversing a value together with its [ValueSchema]. The schema says whether a value
/// is a set, a list, a map or a record, which neither the value itself nor the JSON of other tools
/// reveals.
final class SchemaTraversal {
  private static final ValueSchema UNKNOWN = new ValueSchema.RecordOf(new TreeMap<>());

  private SchemaTraversal() {}

  /// Returns the alternative of `union` that `value` belongs to, according to the value's tag
  /// field. If the tag is missing or unknown, returns a record schema without fields.
  static ValueSchema alternative(ValueSchema.OneOf union, Value value) {
    return Fields.get(value, union.tag())
        .filter(Str.class::isInstance)
        .<ValueSchema>map(tag -> union.alternatives().get(Fields.text(tag)))
        .orElse(UNKNOWN);
  }

  /// Returns the schema of a record's field.
  static ValueSchema field(ValueSchema.RecordOf schema, Value name) {
    return schema.fields().getOrDefault(Fields.text(name), ValueSchema.Atom.OTHER);
  }

  /// Whether a value can be written as a JSON object.
  static boolean isRecord(Value value) {
    return Fields.isFunction(value)
        && keys(value).stream()
            .allMatch(key -> key instanceof Str name && !name.text().startsWith("#"));
  }

  /// Returns the domain of a function, in order.
  static List<Value> keys(Value function) {
    return function instanceof Fn fn
        ? fn.keys()
        : IntStream.rangeClosed(1, Fields.parts(function).size()).mapToObj(Value::of).toList();
  }
}
