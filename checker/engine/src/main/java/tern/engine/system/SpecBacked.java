package tern.engine.system;

import java.util.List;
import java.util.Optional;

/// A protocol that stands for a TLA+ spec, and knows more of it than its own methods show.
public interface SpecBacked<S> {
  /// Returns the names of the properties that only TLC can check.
  List<String> uncheckedProperties();

  /// Returns the name of an action whose evaluation fails in a state, if there is one.
  Optional<String> failingAction(S state);
}
