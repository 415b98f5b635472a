package tern.engine.explore;

/// The reason why an exploration stopped before it was complete; see [Limits].
public enum Stop {
  /// The search found more states than [Limits#states] or [Limits#MAX_STATES] allows.
  STATES,

  /// The search ran for [Limits#time].
  TIME,

  /// The search reached [Limits#heap], or nearly filled the JVM's heap.
  MEMORY,

  /// The search checked all states up to the requested depth.
  DEPTH,

  /// The search found a violation, and was asked to stop there.
  VIOLATION
}
