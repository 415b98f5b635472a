package tern.checker.conform;

/// A callback that receives the progress of a comparison after each state, and can cancel the
/// comparison.
@FunctionalInterface
public interface ConformProgress {
  /// A callback that ignores the progress and never cancels.
  ConformProgress NONE = (states, total) -> true;

  /// Reports progress, and returns whether the comparison should continue.
  ///
  /// @param done the number of states compared so far
  /// @param all the total number of states to compare
  boolean at(int done, int all);

  /// Reports that TLC has found a violation in the spec. The comparison of the graphs, and the
  /// search for a failing part, are still to come.
  default void specViolates(Mismatch.Violation violation) {}
}
