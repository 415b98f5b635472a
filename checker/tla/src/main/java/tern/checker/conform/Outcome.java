package tern.checker.conform;

/// The result of comparing the state graphs of the spec and the kernel.
public sealed interface Outcome {

  /// The two graphs are equal.
  record Equal(Certificate certificate) implements Outcome {}

  /// The state graphs of the spec and the kernel differ, or the spec has an error.
  ///
  /// @param states the number of states that were compared and found equal before the mismatch
  record Different(Mismatch mismatch, int states) implements Outcome {}

  /// Only the kernel was explored and no comparison was attempted, for example because the model is
  /// too large for TLC.
  record Alone() implements Outcome {}

  /// The comparison stopped before it was complete, for example because it was cancelled.
  ///
  /// @param states the number of states that were compared, all of them equal
  record Unfinished(int states) implements Outcome {}
}
