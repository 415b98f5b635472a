package tern.harness;

import java.util.List;

/// The result of [History#check]: linearizable, not linearizable, or undecided.
public final class HistoryResult {
  private final boolean holds;
  private final boolean decided;
  private final List<String> warnings;
  private final String text;

  HistoryResult(boolean holds, boolean decided, List<String> warnings, String text) {
    this.holds = holds;
    this.decided = decided;
    this.warnings = warnings;
    this.text = text;
  }

  /// Whether the history is known to be linearizable.
  public boolean holds() {
    return holds;
  }

  /// Whether the search has ended within its time limit.
  public boolean isDecided() {
    return decided;
  }

  /// Returns a sentence for each reason why the check could not have failed.
  public List<String> warnings() {
    return warnings;
  }

  /// Returns this result if it [#holds]. Intended for tests. Prints any warnings on standard error.
  ///
  /// @throws AssertionError if the history is not linearizable, or the result is undecided
  public HistoryResult requireHolds() {
    if (!holds) {
      throw new AssertionError("\n" + this);
    }
    System.err.print(lines(warnings));
    return this;
  }

  static String lines(List<String> warnings) {
    return String.join("", warnings.stream().map(it -> "Warning: " + it + ".\n").toList());
  }

  /// Returns the verdict and any warnings, with a drawing if the history is not linearizable.
  @Override
  public String toString() {
    return text + lines(warnings);
  }
}
