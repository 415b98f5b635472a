package tern.checker.userclass;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.UserError;
import tern.tla.config.Excerpt;
import tern.tla.config.Nearest;

/// Evaluates TLA+ operators on values. An operand of the wrong type is an error, as in TLC. A
/// number that TLA+ does not have, such as 0.5, is a string that holds its text.
final class Relations {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(E[-+]?\\d{1,9})?");
  private static final Pattern INFINITE = Pattern.compile("-?Infinity|NaN");

  private Relations() {}

  static boolean test(String relation, Value left, Value right) {
    return switch (relation) {
      case "=" -> isEqual(left, right);
      case "#", "/=" -> !isEqual(left, right);
      case "\\in" -> isIn(left, right);
      case "\\notin" -> !isIn(left, right);
      case "<" -> compare(left, right) < 0;
      case ">" -> compare(left, right) > 0;
      case "<=", "=<" -> compare(left, right) <= 0;
      case ">=" -> compare(left, right) >= 0;
      default -> throw new IllegalArgumentException(relation);
    };
  }

  private static boolean isEqual(Value left, Value right) {
    if (isAtom(left) && isAtom(right) && left.getClass() != right.getClass()) {
      if (isNumber(left) && isNumber(right)) {
        return compare(left, right) == 0;
      }
      throw new UserError("%s and %s cannot be compared".formatted(left, right));
    }
    return left.equals(right);
  }

  private static boolean isAtom(Value value) {
    return value instanceof Bool || value instanceof Int || value instanceof Str;
  }

  private static boolean isIn(Value element, Value set) {
    if (set instanceof SetOf elements) {
      return elements.contains(element);
    }
    throw new UserError(set + " is not a set");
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
    var first = digits(left);
    var second = digits(right);
    return INFINITE.matcher(first).matches() || INFINITE.matcher(second).matches()
        ? Double.compare(Double.parseDouble(first), Double.parseDouble(second))
        : new BigDecimal(first).compareTo(new BigDecimal(second));
  }

  private static String digits(Value number) {
    if (!isNumber(number)) {
      throw new UserError(number + " is not a number");
    }
    return number instanceof Str(var text) ? text : number.toString();
  }

  static boolean truth(Value value) {
    if (value instanceof Bool bool) {
      return bool.truth();
    }
    throw new UserError(value + " is not a boolean: compare it with a value");
  }

  /// Returns `function[key]`, where `function` may also be a record or a sequence.
  static Value at(Value function, Value key) {
    var found =
        switch (function) {
          case Fn fn -> fn.get(key);
          case Tuple tuple
              when key instanceof Int index
                  && index.number() >= 1
                  && index.number() <= tuple.size() ->
              Optional.of(tuple.at(index.number()));
          default -> Optional.<Value>empty();
        };
    if (found.isEmpty()
        && function instanceof Fn fn
        && fn.isRecord()
        && key instanceof Str(var name)) {
      var fields = fn.keys().stream().map(it -> ((Str) it).text()).toList();
      throw new UserError(
          "no field " + Excerpt.of(name) + Nearest.hint(name, fields, "tern page shows"));
    }
    return found.orElseThrow(
        () -> new UserError("no key, index or field %s in %s".formatted(key, function)));
  }
}
