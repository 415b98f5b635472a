package tern.engine.shrink;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.engine.system.Subject;

/// A random walk that ends in a violation, before shrinking.
///
/// @param name the name of the violated property or of the failure
/// @param events an estimate of the steps that the campaign had taken when the violation was found:
///   one thread's count times the number of threads
/// @param exception the exception behind the violation, or null
public record RawViolation(
    String name, List<String> schedule, long events, @Nullable Throwable exception)
    implements Serializable {
  private static final long BEFORE_WALKS = 0;

  /// Returns a current violation of `subject` that no walk has found: the initial state has it, or
  /// a stored schedule reproduces it.
  public static RawViolation beforeWalks(String name, List<String> schedule, Subject subject) {
    return new RawViolation(name, schedule, BEFORE_WALKS, subject.exception(name));
  }

  boolean isBeforeWalks() {
    return events == BEFORE_WALKS;
  }
}
