package tern.engine.liveness;

/// The result of checking a liveness property.
public enum LivenessAnswer {
  /// The property holds.
  HOLDS,
  /// The property holds, except in behaviours that end in a fatal failure, which is reported
  /// separately.
  UNLESS_FAILED,
  /// The property is violated in a behaviour that has no fatal failure.
  VIOLATED;

  /// Returns the answer for a property that no behaviour without a fatal failure violates.
  static LivenessAnswer unviolated(int failedStates) {
    return failedStates > 0 ? UNLESS_FAILED : HOLDS;
  }
}
