package tern.engine.fuzz;

import java.util.Optional;
import tern.engine.text.Text;

/// A number of walks, and of those that reached the limit on their steps while a step was enabled.
public record WalkCount(long walks, long cutOff, int limit) {
  public static final WalkCount NONE = new WalkCount(0, 0, 0);

  /// Adds a walk. If the limits differ, the result has the latest that has cut one off.
  public WalkCount plus(boolean isCutOff, int ownLimit) {
    return isCutOff
        ? new WalkCount(walks + 1, cutOff + 1, ownLimit)
        : new WalkCount(walks + 1, cutOff, limit);
  }

  /// Returns the line of a pass about the walks that were cut off, unless there are none.
  ///
  /// @param setting the option or parameter that sets the limit
  public Optional<String> line(String setting) {
    return cutOff == 0
        ? Optional.empty()
        : Optional.of(
            Text.format(
                "Cut off after %s: %,d of %s; for longer ones, raise %s.",
                Text.count(limit, "step"), cutOff, Text.count(walks, "walk"), setting));
  }
}
