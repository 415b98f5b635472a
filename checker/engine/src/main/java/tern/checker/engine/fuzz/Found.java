package tern.checker.engine.fuzz;

import java.util.List;

/// A violation, reduced.
///
/// @param hit the walk that found it
/// @param cause the change that removes it, see [Causes]
/// @param shortest whether a search has proven that no schedule is shorter
public record Found(Hit hit, String cause, List<String> schedule, boolean shortest) {
  /// The name of the property or the failure.
  public String name() {
    return hit.name();
  }
}
