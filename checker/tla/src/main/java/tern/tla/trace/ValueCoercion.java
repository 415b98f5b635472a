package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;

/// Corrects values from the JSON of other tools, which write sets as lists and numeric map keys as
/// strings. The expected [ValueSchema] determines what was meant. A value that already has that
/// schema, or cannot be converted to it, is left unchanged.
public final class ValueCoercion {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}");

  private ValueCoercion() {}

  public static Value fit(ValueSchema schema, Value value) {
    return switch (schema) {
      case ValueSchema.SetOf(ValueSchema elements) when value instanceof SetOf set -> {
        List<Value> fitting = fit(elements, set.elements());
        yield fitting.equals(set.elements()) ? value : Value.set(fitting);
      }
      case ValueSchema.SetOf(ValueSchema elements) when value instanceof Tuple list ->
          Value.set(fit(elements, list.elements()));
      case ValueSchema.ListOf(ValueSchema elements) when value instanceof Tuple list -> {
        List<Value> fitting = fit(elements, list.elements());
        yield fitting.equals(list.elements()) ? value : Value.tuple(fitting);
      }
      case ValueSchema.MapOf(ValueSchema keys, ValueSchema values) when Fields.isFunction(value) ->
          function(value, key -> key(keys, key), (key, mapped) -> fit(values, mapped));
      case ValueSchema.RecordOf fields when SchemaTraversal.isRecord(value) ->
          function(
              value,
              name -> name,
              (name, field) -> fit(SchemaTraversal.field(fields, name), field));
      case ValueSchema.OneOf union when SchemaTraversal.isRecord(value) ->
          fit(SchemaTraversal.alternative(union, value), value);
      default -> value;
    };
  }

  private static List<Value> fit(ValueSchema schema, List<Value> elements) {
    return elements.stream().map(element -> fit(schema, element)).toList();
  }

  /// Returns `function` with its keys mapped by `toKey`, and its values by `toValue`, which
  /// receives the old key and value.
  private static Value function(
      Value function, UnaryOperator<Value> toKey, BinaryOperator<Value> toValue) {
    List<Value> keys = SchemaTraversal.keys(function);
    List<Value> values = Fields.parts(function);
    List<Value> newKeys = new ArrayList<>(keys.size());
    List<Value> newValues = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      newKeys.add(toKey.apply(keys.get(i)));
      newValues.add(toValue.apply(keys.get(i), values.get(i)));
    }
    if (newKeys.equals(keys) && newValues.equals(values)) {
      return function;
    }
    Map<Value, Value> mappings = new TreeMap<>();
    for (int i = 0; i < keys.size(); i++) {
      mappings.put(newKeys.get(i), newValues.get(i));
    }
    return Value.function(mappings);
  }

  private static Value key(ValueSchema schema, Value key) {
    return schema == ValueSchema.Atom.NUMBER
            && key instanceof Str text
            && NUMBER.matcher(text.text()).matches()
        ? Int.of(Integer.parseInt(text.text()))
        : key;
  }
}
