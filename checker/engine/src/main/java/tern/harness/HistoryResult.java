package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.engine.text.Warning;

/// The result of [History#check]: linearizable, not linearizable, or undecided.
public final class HistoryResult {
  private final Verdict verdict;
  private final List<String> warnings;
  private final String text;

  HistoryResult(Verdict verdict, List<String> warnings, String text) {
    this.verdict = verdict;
    this.warnings = warnings;
    this.text = text;
  }

  /// Whether the history is known to be linearizable.
  public boolean holds() {
    return verdict == Verdict.PASSED;
  }

  /// Whether the search has ended within its time limit.
  public boolean isDecided() {
    return verdict != Verdict.NOT_DECIDED;
  }

  /// Returns a sentence for each reason why the check could not have failed.
  public List<String> warnings() {
    return warnings;
  }

  /// Returns this result if it [#holds]. Intended for tests. Prints any warnings on standard error.
  ///
  /// @throws AssertionError if the history is not linearizable, or the result is undecided
  public HistoryResult requireHolds() {
    if (!holds()) {
      throw new AssertionError("\n" + this);
    }
    System.err.print(notes());
    return this;
  }

  /// Returns the verdict and any warnings, with a drawing if the history is not linearizable.
  @Override
  public String toString() {
    return text + notes();
  }

  private String notes() {
    return warnings.stream().map(it -> Warning.note(it).sentence() + "\n").collect(joining());
  }
}
