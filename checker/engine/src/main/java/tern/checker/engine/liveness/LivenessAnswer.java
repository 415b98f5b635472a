package tern.checker.engine.liveness;

/// The result of checking a liveness property.
public enum LivenessAnswer {
  /// The property holds.
  HOLDS,
  /// The property holds, except in behaviours that end in a fatal failure, which is reported
  /// separately.
  UNLESS_FAILED,
  /// The property is violated in a behaviour that has no fatal failure.
  VIOLATED;

  static LivenessAnswer of(boolean fails, boolean violated) {
    return violated ? VIOLATED : fails ? UNLESS_FAILED : HOLDS;
  }
}
