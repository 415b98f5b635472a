package tern.checker.findings;

import java.util.Locale;

/// Whether a finding is in today's Ceph, too. [Findings#compared()] says which sources that is.
public enum Today {
  THERE("Still present."),
  MOVED("Still fails, but in a different place."),
  FIXED("Fixed."),
  UNREAD("Not compared yet.");

  private final String sentence;

  Today(String sentence) {
    this.sentence = sentence;
  }

  /// The same as a sentence.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
