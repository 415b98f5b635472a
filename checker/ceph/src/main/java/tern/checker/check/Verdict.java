package tern.checker.check;

/// The overall result of checking a case.
public enum Verdict {
  /// All results match the manifest, including the expected violations.
  AS_EXPECTED("as expected"),
  /// The case is not in the manifest; spec and kernel are equal, and no property is violated.
  HOLDS("holds"),
  /// The case is not in the manifest; spec and kernel are equal, and a property is violated.
  VIOLATED("violated"),
  /// Spec and kernel differ, or they differ from the manifest.
  DIFFERENT("different"),
  /// The check ran out of time.
  UNFINISHED("out of time");

  private final String words;

  Verdict(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }
}
