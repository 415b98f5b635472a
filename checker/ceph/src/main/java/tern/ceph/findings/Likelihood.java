package tern.ceph.findings;

import java.util.Locale;

/// The likelihood that a bug ([Finding]) occurs in production, the most likely first. A language
/// model estimated each bug's level from the conditions that its trace needs.
public enum Likelihood {
  EVERYDAY("Needs only messages that cross during normal operation."),
  OCCASIONAL("A rank fails or stops, or a client leaves, within a window of seconds or longer."),
  RARE(
      "The window lasts only milliseconds, or faults overlap, such as two failures in one recovery."),
  IMPROBABLE(
      "A message, a map or a journal write is delayed for a whole migration, stop or recovery; several rare events coincide; or two numbers happen to be equal."),
  SETTING("Needs a setting that is far from its default.");

  private final String sentence;

  Likelihood(String sentence) {
    this.sentence = sentence;
  }

  /// Returns a sentence with the conditions that define this level.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
