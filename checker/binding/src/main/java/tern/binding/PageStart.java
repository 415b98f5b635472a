package tern.binding;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.support.UserError;

/// The moment at which the browser page opens a protocol.
///
/// @param steps the titles of the steps that have been taken
/// @param goal the predicate that the user is to make true, or null
public record PageStart(List<String> steps, @Nullable String goal) {
  /// Throws a [UserError] unless the goal is at least one step away.
  ///
  /// @param distance the number of steps to the goal; empty if it cannot be reached
  public void requireTask(Optional<Integer> distance) {
    if (distance.orElse(0) == 0) {
      throw new UserError(
          "--goal: %s %s %s"
              .formatted(
                  goal,
                  distance.isPresent() ? "is already true in" : "cannot be reached from",
                  steps.isEmpty() ? "the initial state" : "the state after --steps"));
    }
  }
}
