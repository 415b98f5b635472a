package tern.checker.findings;

import java.util.Locale;

/// The status of a bug ([Finding]) in recent Ceph releases. [Findings#compared()] names the sources
/// that were examined.
public enum Today {
  THERE("Still present."),
  MOVED("Still fails, but in a different place."),
  FIXED("Fixed."),
  UNREAD("Not compared yet.");

  private final String sentence;

  Today(String sentence) {
    this.sentence = sentence;
  }

  /// Returns the status as a sentence.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
