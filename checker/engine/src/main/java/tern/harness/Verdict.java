package tern.harness;

import java.util.Locale;
import tern.engine.Internal;

/// The answer of a check to the question that it was asked.
public enum Verdict {
  /// Everything that was asked has been decided, and nothing is violated. A random search asks only
  /// whether its walks meet a violation.
  PASSED,
  /// A violation was found.
  VIOLATED,
  /// No violation was found, but the search may have hidden one.
  NOT_DECIDED;

  /// Returns the verdict on a question that is always decided.
  @Internal
  public static Verdict of(boolean passes) {
    return passes ? PASSED : VIOLATED;
  }

  /// Returns the value in JSON, such as `not decided`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
