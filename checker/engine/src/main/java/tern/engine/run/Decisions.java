package tern.engine.run;

import java.util.List;
import tern.harness.Property;
import tern.harness.Violation;

/// The verdicts of a `Check` on its properties.
///
/// @param checked the properties that the search has evaluated
/// @param unchecked the properties that a reduction or the caller has left out, or that were
///   skipped
/// @param count the number of the checked properties, and of the further questions with a verdict
/// @param violations see `Result.violations`
/// @param undecided see `Result.undecided`
public record Decisions<S, E>(
    List<Property<S>> checked,
    List<Property<S>> unchecked,
    int count,
    List<Violation<S, E>> violations,
    List<String> undecided) {
  public Decisions {
    checked = List.copyOf(checked);
    unchecked = List.copyOf(unchecked);
    violations = List.copyOf(violations);
    undecided = List.copyOf(undecided);
  }
}
