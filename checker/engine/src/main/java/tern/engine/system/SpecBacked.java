package tern.engine.system;

import java.util.List;
import java.util.Optional;

/// A protocol that stands for a TLA+ spec, and knows more of it than its own methods show.
public interface SpecBacked<S> {
  /// Returns the names of the properties that only TLC can check.
  List<String> uncheckedProperties();

  /// Returns the name of an action whose evaluation fails in a state, if there is one.
  Optional<String> failingAction(S state);

  /// Returns the part of an invariant that is false in a state, if it can be found.
  Optional<String> failingPart(String invariant, S state);

  /// Makes an error in evaluating a state count as a violation there, as a false `Assert` does.
  void treatErrorsAsViolations();
}
