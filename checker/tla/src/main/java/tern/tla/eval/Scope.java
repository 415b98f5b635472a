package tern.tla.eval;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.tla.formula.Formula;

/// What the names mean at one place of a spec.
///
/// @param names the innermost name; null if there is none
/// @param isPrimed whether the variables refer to the next state here
record Scope(@Nullable Entry names, Instance instance, boolean isPrimed) {
  /// The name of `@`.
  static final Object OLD_VALUE = new Formula.OldValue();

  record Entry(Object symbol, Meaning meaning, @Nullable Entry rest) {}

  /// The root module, or a use of an instance. Its definitions see only its substitutions.
  ///
  /// @param translations the code of its definitions so far
  record Instance(@Nullable Entry names, Map<Object, Object> translations) {}

  static Scope root() {
    var instance = new Instance(/* names= */ null, new HashMap<>());
    return new Scope(/* names= */ null, instance, /* isPrimed= */ false);
  }

  Scope with(Object symbol, Meaning meaning) {
    return new Scope(new Entry(symbol, meaning, names), instance, isPrimed);
  }

  /// Adds a substitution, which also applies within the definitions that are called from here.
  Scope substituting(Formula.Substitution substitution, Meaning meaning) {
    var all = new Entry(substitution.target(), meaning, names);
    return new Scope(all, new Instance(all, new HashMap<>()), isPrimed);
  }

  Scope primed(boolean primed) {
    return new Scope(names, instance, primed);
  }

  /// Returns the scope of the body of a module's definition that is called from here.
  Scope ofDefinitions() {
    return new Scope(instance.names(), instance, isPrimed);
  }

  @Nullable Meaning find(Object symbol) {
    for (Entry entry = names; entry != null; entry = entry.rest()) {
      if (entry.symbol().equals(symbol)) {
        return entry.meaning();
      }
    }
    return null;
  }
}
