package tern.tla.trace;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tern.checker.value.Diff;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;

/// Accessors for TLA+ values of an expected form. A function may be a [Tuple] or an [Fn], depending
/// on its domain.
public final class Fields {

  /// Thrown if a value does not have the expected form.
  public static final class Misshapen extends TraceFormatException {
    private static final long serialVersionUID = 1;

    private final String problem;

    Misshapen(String problem) {
      super("not a state of the spec: " + problem);
      this.problem = problem;
    }

    /// Returns what is wrong with the value, for a caller that knows the spec's name.
    public String problem() {
      return problem;
    }
  }

  private Fields() {}

  public static boolean isFunction(Value value) {
    return value instanceof Tuple || value instanceof Fn;
  }

  /// Returns the mappings of a function, ordered by key.
  public static Map<Value, Value> mappings(Value function) {
    if (!isFunction(function)) {
      throw new Misshapen("expected a function, found " + brief(function));
    }
    return Diff.mappings(function);
  }

  /// Returns the elements of a set, or the values of a function in the order of its domain. Any
  /// other value has no parts.
  public static List<Value> parts(Value value) {
    return switch (value) {
      case SetOf set -> set.elements();
      case Tuple tuple -> tuple.elements();
      case Fn function -> function.values();
      default -> List.of();
    };
  }

  /// Returns the domain of a function whose keys are strings.
  public static Set<String> names(Value function) {
    Set<String> names = new TreeSet<>();
    mappings(function).keySet().forEach(key -> names.add(text(key)));
    return names;
  }

  public static Optional<Value> get(Value function, Value key) {
    if (function instanceof Fn fn) {
      return fn.get(key);
    }
    if (function instanceof Tuple tuple) {
      return key instanceof Int place && place.number() >= 1 && place.number() <= tuple.size()
          ? Optional.of(tuple.at(place.number()))
          : Optional.empty();
    }
    throw new Misshapen("expected a function, found " + brief(function));
  }

  public static Optional<Value> get(Value function, String key) {
    return get(function, new Str(key));
  }

  /// Returns a variable of a state by its name, or by a [#lastPart] that no other variable has.
  public static Optional<Value> variable(Value state, String name) {
    return get(state, name)
        .or(() -> {
          var found = names(state).stream().filter(it -> lastPart(it).equals(name)).toList();
          return found.size() == 1 ? get(state, found.getFirst()) : Optional.empty();
        });
  }

  /// Returns a name without Quint's qualifiers, such as `n` for `bank::core::n`.
  public static String lastPart(String name) {
    int last = name.lastIndexOf("::");
    return last < 0 ? name : name.substring(last + 2);
  }

  public static Value at(Value function, Value key) {
    return get(function, key)
        .orElseThrow(() -> new Misshapen("nothing at " + key + " in " + brief(function)));
  }

  public static Value at(Value function, int key) {
    return at(function, Value.of(key));
  }

  /// Returns the field `name` of `record`. Throws `Misshapen` if there is no such field.
  public static Value field(Value record, String name) {
    return get(record, name)
        .orElseThrow(() -> new Misshapen("no field " + name + " in " + brief(record)));
  }

  public static String text(Value value) {
    if (value instanceof Str string) {
      return string.text();
    }
    throw new Misshapen("expected a string, found " + brief(value));
  }

  /// Returns the text of a value, shortened for an error message.
  static String brief(Value value) {
    String text = value.toString();
    return text.length() <= 60 ? text : text.substring(0, 57) + "...";
  }
}
