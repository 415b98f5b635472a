package tern.checker.findings;

import java.util.Locale;

/// How likely a finding is in production, judged by what its trace needs; the likeliest first.
public enum Likelihood {
  EVERYDAY("Messages that cross in normal operation are enough."),
  OCCASIONAL(
      "A rank fails or stops, or a client leaves, at a moment that lasts for seconds or longer."),
  RARE("The moment lasts for milliseconds, or several ranks fail during one recovery."),
  IMPROBABLE(
      "A message, a map or a journal write is late by a whole migration, stop or recovery; several rare moments coincide; or two numbers happen to be equal."),
  SETTING("Only with a setting that is far from its default.");

  private final String sentence;

  Likelihood(String sentence) {
    this.sentence = sentence;
  }

  /// What it takes, as a sentence.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
