package tern.binding;

/// How much a command prints as text.
public enum Detail {
  /// The verdict, the counterexample and a next step.
  BRIEF,
  /// Also legends, explanations, statistics and provenance, as `--verbose` asks.
  FULL
}
