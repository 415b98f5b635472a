package tern.binding.report;

/// The overall result of checking a case.
public enum CaseVerdict {
  /// All results match the expected results in `manifest.json`, including the expected violations.
  AS_EXPECTED("as expected"),
  /// No property is violated, and spec and kernel agree. Used only if `manifest.json` has no
  /// expected results for the case.
  HOLDS("holds"),
  /// A property is violated, and spec and kernel agree. Used only if `manifest.json` has no
  /// expected results for the case.
  VIOLATED("violated"),
  /// Spec and kernel differ from each other, or from the expected results in `manifest.json`.
  DIFFERENT("different"),
  /// The check ran out of time.
  UNFINISHED("out of time");

  private final String words;

  CaseVerdict(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }
}
