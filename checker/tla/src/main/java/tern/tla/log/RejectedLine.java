package tern.tla.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Difference;

/// A report of the first line of a log that the model does not allow.
///
/// @param step the position of the line's step in the trace; 0 is the initial state
/// @param allowed the steps that the model allowed instead
/// @param differences the differences between the state in the line (left) and the most similar
///   state that the model allows there (right)
/// @param correction the name of the correction of the model that explains the mismatch, or null if
///   none does
public record RejectedLine(
    int line,
    int step,
    String what,
    List<String> allowed,
    List<Difference> differences,
    @Nullable String correction) {

  /// Creates a mismatch that no correction explains.
  public RejectedLine(
      int line, int step, String what, List<String> allowed, List<Difference> differences) {
    this(line, step, what, allowed, differences, null);
  }

  /// Returns a copy with another reason.
  public RejectedLine because(String reason, @Nullable String correction) {
    return new RejectedLine(line, step, reason, allowed, differences, correction);
  }
}
