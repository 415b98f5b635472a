package tern.checker.binding.userclass;

import org.jspecify.annotations.Nullable;
import tern.checker.conform.ByName;
import tern.checker.value.Fn;
import tern.checker.value.Value;

/// A state of a user's class, translated to a TLA+ record when a variable is first read. Not
/// thread-safe.
final class StateVariables {
  private static final ByName<Object, Object> NAMES = ByName.total();

  private final Object state;
  private @Nullable Value value;

  /// An expression that is evaluated in a state.
  @FunctionalInterface
  interface Term {
    Value of(StateVariables view);
  }

  StateVariables(Object state) {
    this.state = state;
  }

  Object state() {
    return state;
  }

  Value variable(String name) {
    if (value == null) {
      value = NAMES.state(state);
    }
    return ((Fn) value).field(name);
  }
}
