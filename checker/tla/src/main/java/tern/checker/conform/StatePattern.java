package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Diff;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

/// The things that one Java state says about a spec's variables. It may omit a variable, and have
/// [Refines#ANY] as a value of a function, record or sequence. All else is compared whole.
///
/// @param hidden the variables that it omits, or of which it omits a part
record StatePattern(Fn variables, List<String> hidden) {
  private static final Value ANY = Value.of(Refines.ANY.toString());

  /// Returns the pattern for the result of a mapping.
  ///
  /// @param names the names of the spec's variables
  /// @throws IllegalArgumentException if the mapping does not fit them
  static StatePattern of(Value mapped, List<String> names) {
    if (!(mapped instanceof Fn variables) || !variables.isRecord()) {
      throw new IllegalArgumentException(
          "the mapping has no variable; map at least one of " + String.join(", ", names));
    }
    var hidden = new ArrayList<>(names);
    for (int i = 0; i < variables.size(); i++) {
      var name = ((Str) variables.keys().get(i)).text();
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "the spec has no variable %s; call variables(...) to map the state to some of %s"
                .formatted(name, String.join(", ", names)));
      } else if (!hasAny(variables.values().get(i), name)) {
        hidden.remove(name);
      }
    }
    return new StatePattern(variables, hidden);
  }

  private static boolean hasAny(Value value, String variable) {
    return switch (value) {
      case SetOf set -> refuseAny(set.elements(), "a set", variable);
      case Fn function ->
          refuseAny(function.keys(), "a key", variable) || hasAny(function.values(), variable);
      case Tuple tuple -> hasAny(tuple.elements(), variable);
      default -> value.equals(ANY);
    };
  }

  private static boolean hasAny(List<Value> values, String variable) {
    boolean found = false;
    for (var value : values) {
      found |= hasAny(value, variable);
    }
    return found;
  }

  private static boolean refuseAny(List<Value> values, String place, String variable) {
    if (hasAny(values, variable)) {
      throw new IllegalArgumentException(
          "%s has Refines.ANY in %s, which is compared whole; map that value, or hide all that contains it"
              .formatted(variable, place));
    }
    return false;
  }

  /// Whether only one state fits.
  boolean isComplete() {
    return hidden.isEmpty();
  }

  /// Returns the number of places in which a state of the spec differs; 0 if it fits.
  int distance(Value state) {
    int sum = 0;
    for (int i = 0; i < variables.size(); i++) {
      var actual = ((Fn) state).get(variables.keys().get(i)).orElseThrow();
      sum += distance(variables.values().get(i), actual);
    }
    return sum;
  }

  private static int distance(Value wanted, Value actual) {
    if (wanted.equals(actual) || wanted.equals(ANY)) {
      return 0;
    } else if (wanted instanceof SetOf ours && actual instanceof SetOf theirs) {
      int shared = (int) ours.elements().stream().filter(theirs::contains).count();
      return ours.size() + theirs.size() - 2 * shared;
    } else if (!Fields.isFunction(wanted) || !Fields.isFunction(actual)) {
      return 1;
    }
    var parts = Fields.parts(wanted);
    int sum = Fields.parts(actual).size(); // each key that both have is subtracted again
    for (int i = 0; i < parts.size(); i++) {
      var other = Fields.get(actual, wanted instanceof Fn it ? it.keys().get(i) : Value.of(i + 1));
      sum += other.isEmpty() ? 1 : distance(parts.get(i), other.get()) - 1;
    }
    return sum;
  }

  /// Returns the state that fits, and has the hidden parts of this one where it can.
  Value filledFrom(Value state) {
    var all = Diff.mappings(state);
    Diff.mappings(variables).forEach((name, it) -> all.put(name, filled(it, all.get(name))));
    return Value.function(all);
  }

  private static Value filled(Value wanted, @Nullable Value actual) {
    if (wanted.equals(ANY)) {
      return actual != null ? actual : Value.of("ANY");
    } else if (!Fields.isFunction(wanted)) {
      return wanted;
    }
    var parts = Diff.mappings(wanted);
    parts.replaceAll((key, it) ->
        filled(
            it,
            actual != null && Fields.isFunction(actual)
                ? Fields.get(actual, key).orElse(null)
                : null));
    return Value.function(parts);
  }
}
