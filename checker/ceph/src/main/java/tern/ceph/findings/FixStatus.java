package tern.ceph.findings;

import java.util.Locale;

/// The status of a bug ([Finding]) in one version of Ceph.
public enum FixStatus {
  THERE("Still present."),
  MOVED("Still fails, but in a different place."),
  FIXED("Fixed."),
  UNREAD("Not compared.");

  private final String sentence;

  FixStatus(String sentence) {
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
