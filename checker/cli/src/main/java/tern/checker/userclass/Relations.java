package tern.checker.userclass;

import java.util.Optional;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.UserError;

/// Evaluates TLA+ operators on values. An operand of the wrong type is an error, as in TLC.
final class Relations {
  private Relations() {}

  static boolean test(String relation, Value left, Value right) {
    return switch (relation) {
      case "=" -> isEqual(left, right);
      case "#", "/=" -> !isEqual(left, right);
      case "\\in" -> isIn(left, right);
      case "\\notin" -> !isIn(left, right);
      case "<" -> number(left) < number(right);
      case ">" -> number(left) > number(right);
      case "<=", "=<" -> number(left) <= number(right);
      case ">=" -> number(left) >= number(right);
      default -> throw new IllegalArgumentException(relation);
    };
  }

  private static boolean isEqual(Value left, Value right) {
    if (isAtom(left) && isAtom(right) && left.getClass() != right.getClass()) {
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

  private static int number(Value value) {
    if (value instanceof Int number) {
      return number.number();
    }
    throw new UserError(value + " is not a number");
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
    return found.orElseThrow(
        () -> new UserError("no key, index or field %s in %s".formatted(key, function)));
  }
}
