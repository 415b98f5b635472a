package tern.binding.predicate;

import static tern.tla.trace.Fields.parts;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.support.Excerpt;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.trace.Fields;
import tern.tla.translate.ByName;

/// Evaluates TLA+ operators on values. An operand of the wrong type is an error, as in TLC. A
/// number that TLA+ does not have, such as 0.5, is a string that holds its text.
///
/// @param variables the state in which the operands have been evaluated
public record Relations(StateVariables variables, Strings strings) {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(E[-+]?\\d{1,9})?");
  private static final Pattern INFINITE = Pattern.compile("-?Infinity|NaN");
  private static final Value NULL = ByName.total().value(null);

  /// A binary relation. No symbol begins with an earlier one, so a parser can try them in order.
  enum Relation {
    NOT_IN("\\notin"),
    IN("\\in"),
    UNEQUAL("/=", "#"),
    AT_MOST("<=", "=<"),
    AT_LEAST(">="),
    EQUAL("="),
    LESS("<"),
    GREATER(">");

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    final List<String> symbols;

    Relation(String... symbols) {
      this.symbols = List.of(symbols);
    }
  }

  /// The way in which two strings are compared.
  enum Strings {
    /// By their text, since the user has written one of them in quotes.
    BY_TEXT,
    /// By their value if both stand for numbers, so that 0.5 equals 0.50.
    BY_VALUE
  }

  boolean test(Relation relation, Value left, Value right) {
    return switch (relation) {
      case EQUAL -> isEqual(left, right);
      case UNEQUAL -> !isEqual(left, right);
      case IN -> isIn(left, right);
      case NOT_IN -> !isIn(left, right);
      case LESS -> compare(left, right) < 0;
      case GREATER -> compare(left, right) > 0;
      case AT_MOST -> compare(left, right) <= 0;
      case AT_LEAST -> compare(left, right) >= 0;
    };
  }

  /// Whether two values are equivalent; throws a [UserError] if they cannot be compared.
  private boolean isEqual(Value left, Value right) {
    if (!isComparable(left, right)) {
      throw incomparable(left, right);
    }
    return isEquivalent(left, right);
  }

  private boolean isIn(Value element, Value set) {
    if (!(set instanceof SetOf elements)) {
      throw new UserError(set + " is not a set");
    }
    var members = parts(set);
    if (!members.isEmpty() && members.stream().noneMatch(it -> isComparable(element, it))) {
      throw incomparable(element, members.getFirst());
    }
    return elements.elements().stream().anyMatch(it -> isEquivalent(element, it));
  }

  /// Whether two values are equal, apart from the ways in which their numbers are written.
  private boolean isEquivalent(Value left, Value right) {
    if (left.equals(right)) {
      return true;
    }
    if (left instanceof Str(var first) && right instanceof Str(var second)) {
      if (strings == Strings.BY_TEXT) {
        variables.requireConstant(first, second);
        variables.requireConstant(second, first);
        return false;
      }
      if (variables.hasString(first) && variables.hasString(second)) {
        return false; // both are real strings of the state, even if they look like numbers
      }
    }
    if (isNumber(left) && isNumber(right)) {
      return compare(left, right) == 0;
    }
    if (left instanceof SetOf && right instanceof SetOf) {
      return isSubset(parts(left), parts(right)) && isSubset(parts(right), parts(left));
    }
    return Fields.isFunction(left)
        && Fields.isFunction(right)
        && parts(left).size() == parts(right).size()
        && Fields.mappings(left).entrySet().stream()
            .allMatch(it ->
                get(right, it.getKey())
                    .filter(value -> isEquivalent(it.getValue(), value))
                    .isPresent());
  }

  private boolean isSubset(List<Value> some, List<Value> all) {
    return some.stream().allMatch(one -> all.stream().anyMatch(it -> isEquivalent(one, it)));
  }

  private static UserError incomparable(Value left, Value right) {
    return new UserError("%s and %s cannot be compared".formatted(left, right));
  }

  /// Whether one variable could have both values. Two collections need a pair of such parts.
  private static boolean isComparable(Value left, Value right) {
    if (isAlternative(left, right) || isAlternative(right, left)) {
      return true;
    }
    boolean sameKind =
        Fields.isFunction(left) ? Fields.isFunction(right) : left.getClass() == right.getClass();
    if (!sameKind) {
      return isNumber(left) && isNumber(right);
    }
    var others = parts(right);
    return others.isEmpty()
        || parts(left).isEmpty()
        || parts(left).stream()
            .anyMatch(one -> others.stream().anyMatch(it -> isComparable(one, it)));
  }

  /// Whether `value` is null, or is a tagged record and `other` may be an enum constant of the same
  /// sealed interface.
  private static boolean isAlternative(Value value, Value other) {
    return value instanceof Fn record
        && (record.equals(NULL)
            || (other instanceof Str
                && Fields.get(record, "type").filter(it -> !it.equals(other)).isPresent()));
  }

  private static boolean isNumber(Value value) {
    return value instanceof Int
        || (value instanceof Str(var text)
            && (NUMBER.matcher(text).matches() || INFINITE.matcher(text).matches()));
  }

  /// Compares two numbers, in the order of [Double#compare] if one of them is not finite.
  private static int compare(Value left, Value right) {
    if (left instanceof Int(int first) && right instanceof Int(int second)) {
      return Integer.compare(first, second);
    }
    var first = numberText(left);
    var second = numberText(right);
    return INFINITE.matcher(first).matches() || INFINITE.matcher(second).matches()
        ? Double.compare(Double.parseDouble(first), Double.parseDouble(second))
        : new BigDecimal(first).compareTo(new BigDecimal(second));
  }

  private static String numberText(Value number) {
    if (!isNumber(number)) {
      throw new UserError(number + " is not a number");
    }
    return number instanceof Str(var text) ? text : number.toString();
  }

  public static boolean truth(Value value) {
    if (value instanceof Bool bool) {
      return bool.truth();
    }
    throw new UserError(value + " is not a boolean: compare it with a value");
  }

  /// Returns `function[key]`, where `function` may also be a record or a sequence.
  Value at(Value function, Value key) {
    var found = Fields.isFunction(function) ? get(function, key) : Optional.<Value>empty();
    if (found.isEmpty()
        && function instanceof Fn fn
        && fn.isRecord()
        && key instanceof Str(var name)) {
      var fields = fn.keys().stream().map(it -> ((Str) it).text()).toList();
      throw new UserError(
          "no field " + Excerpt.of(name) + Suggestions.hint(name, fields, "tern page shows"));
    }
    return found.orElseThrow(
        () -> new UserError("no key, index or field %s in %s".formatted(key, function)));
  }

  /// Whether `function` is a map that lacks the key in this state.
  boolean lacks(Value function, Value key) {
    return variables.isMap(function) && get(function, key).isEmpty();
  }

  private Optional<Value> get(Value function, Value key) {
    return Fields.get(function, key)
        .or(() ->
            Fields.mappings(function).entrySet().stream()
                .filter(it -> isEquivalent(it.getKey(), key))
                .map(Map.Entry::getValue)
                .findFirst());
  }
}
