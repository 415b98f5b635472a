package tern.tla.tlc;

/// The result of a TLC run. If the run ended early, the numbers describe the part that was
/// searched.
///
/// @param distinct the number of distinct states
/// @param generated the number of transitions taken plus the number of initial states
/// @param initial the number of initial states
/// @param depth the number of levels of the breadth-first search, counting the initial states as
///   one
public record TlcResult(
    Verdict verdict, long distinct, long generated, long initial, int depth, double seconds) {
  /// Returns the number of transitions. A transition is a state, an action with its parameters, and
  /// a successor.
  public long transitions() {
    return generated - initial;
  }
}
