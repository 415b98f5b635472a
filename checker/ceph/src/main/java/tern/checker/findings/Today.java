package tern.checker.findings;

/// Whether a finding is in today's Ceph, too. [Findings#compared()] says which sources that is.
public enum Today {
  THERE("there", "Still there."),
  MOVED("moved", "It fails at another place."),
  FIXED("fixed", "Fixed."),
  UNREAD("unread", "Not compared yet.");

  private final String word;
  private final String sentence;

  Today(String word, String sentence) {
    this.word = word;
    this.sentence = sentence;
  }

  /// The same as a sentence.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return word;
  }
}
