package tern.engine.report;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The failure of a sample that a library for property-based tests may go on to shrink. The first
/// line of its message is the verdict.
///
/// jqwik reports the first failure as well as the shrunk one, but reads both only after shrinking.
/// So once a shorter sample has failed, the message shortens to its first line.
public class ShrinkingFailure extends AssertionError {
  private static final long serialVersionUID = 1;

  private final AtomicBoolean isShrunk;

  /// Creates a failure.
  ///
  /// @param isShrunk becomes true when a shorter sample fails in the same way
  public ShrinkingFailure(String message, @Nullable Throwable cause, AtomicBoolean isShrunk) {
    super(message, cause);
    this.isShrunk = isShrunk;
  }

  /// Notes that a shorter sample has failed in the same way.
  public final void markShrunk() {
    isShrunk.set(true);
  }

  @Override
  public String getMessage() {
    var whole = String.valueOf(super.getMessage());
    return isShrunk.get() ? whole.split(":?\n", 2)[0] + " (before shrinking)" : whole;
  }
}
