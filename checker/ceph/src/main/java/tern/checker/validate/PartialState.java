package tern.checker.validate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

/// Compares a full state with the partial state that a trace logged. For a record or a function,
/// only the logged keys are compared. A logged set or empty value must match exactly, and a logged
/// sequence must have its full length.
final class PartialState {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

  private PartialState() {}

  static List<Difference> differences(Value given, Value whole) {
    return given.equals(Value.tuple()) ? List.of() : Diff.between(given, cut(given, whole));
  }

  private static Value cut(Value given, Value whole) {
    if (given.equals(whole)
        || given.equals(Value.tuple())
        || !Fields.isFunction(given)
        || !Fields.isFunction(whole)) {
      return whole;
    }
    boolean sequences = given instanceof Tuple && whole instanceof Tuple;
    var kept = new HashMap<Value, Value>(sequences ? Fields.mappings(whole) : Map.of());
    Fields.mappings(given)
        .forEach((key, part) ->
            Fields.get(whole, key)
                .or(() -> Fields.get(whole, number(key)))
                .ifPresent(it -> kept.put(key, cut(part, it))));
    return Value.function(kept);
  }

  /// Converts a numeric string key to a number, because JSON stores keys such as ranks as strings.
  private static Value number(Value key) {
    return key instanceof Str name && NUMBER.matcher(name.text()).matches()
        ? Value.of(Integer.parseInt(name.text()))
        : key;
  }
}
