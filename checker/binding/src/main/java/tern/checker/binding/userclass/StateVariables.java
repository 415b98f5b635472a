package tern.checker.binding.userclass;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.ByName;
import tern.checker.value.Fn;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.UserError;

/// A state of a user's class, translated to a TLA+ record when a variable is first read. Not
/// thread-safe.
final class StateVariables {
  private static final ByName<Object, Object> NAMES = ByName.ofPredicates();

  private final Object state;
  private final @Nullable SpecMachine spec;
  private final List<Object> stringsAndConstants = new ArrayList<>();
  private @Nullable Value value;

  /// An expression that is evaluated in a state.
  @FunctionalInterface
  interface Term {
    Value of(StateVariables view);
  }

  /// Creates a view of a state of `spec`, or of a class if that is null.
  StateVariables(Object state, @Nullable SpecMachine spec) {
    this.spec = spec;
    this.state = state;
  }

  Object state() {
    return state;
  }

  Value variable(String name) {
    if (spec != null) {
      return spec.value(name, (SpecState) state);
    }
    if (value == null) {
      value = NAMES.observedBy(stringsAndConstants::add).state(state);
    }
    return ((Fn) value).field(name);
  }

  /// Whether the variables contain a Java string with this text.
  boolean hasString(String text) {
    return stringsAndConstants.contains(text);
  }

  /// Throws if `text` stands for an enum constant, and `other` is one of that enum in the wrong
  /// case.
  void requireCase(String text, String other) {
    for (var it : stringsAndConstants) {
      if (it instanceof Enum<?> constant && constant.toString().equals(text) && !hasString(text)) {
        var type = constant.getDeclaringClass();
        var alike =
            Stream.of(type.getEnumConstants())
                .map(Object::toString)
                .filter(other::equalsIgnoreCase)
                .toList();
        if (!alike.isEmpty() && !alike.contains(other)) {
          throw new UserError(
              "%s has no constant %s, did you mean %s?"
                  .formatted(type.getSimpleName(), other, alike.getFirst()));
        }
      }
    }
  }
}
