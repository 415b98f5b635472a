package tern.checker.engine;

/// The limit that stopped an exploration before it was complete; see [Limits].
public enum Stop {
  /// The search found more states than [Limits#states] or [Limits#MAX_STATES] allows.
  STATES,

  /// The search ran for [Limits#time].
  TIME,

  /// The search reached [Limits#heap], or nearly filled the JVM's heap.
  MEMORY
}
