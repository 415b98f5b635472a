package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// The parts of a state that a [PropertyEvaluator] reads.
interface StateView<S> {
  int NO_ID = -1;

  /// Returns the state vector, which begins with the ids of the node values.
  int[] cells();

  /// Returns an id for the combination of all node values, or `NO_ID` if none is at hand.
  int together();

  /// Whether no channel holds a message, apart from channels that their receiver ignores.
  boolean linksAreEmpty();

  /// Returns the name of a node's fatal failure, or null. A state with a failure has no steps.
  @Nullable String failure();

  /// Whether the state has no step at all, although it is within the bound, no node has failed and
  /// the protocol has not thrown.
  boolean isDeadEnd();

  S state();

  /// Computes the facts of the only node if its value has no id, as it is stored in
  /// [StateVectorCodec]. Otherwise returns null.
  default @Nullable NodeFacts machineFacts() {
    return null;
  }

  /// Records an exception as a violation in this state. Returns false if the caller must rethrow it
  /// instead.
  ///
  /// @param property the name of the property that threw, or an empty string
  default boolean recover(String property, Throwable e) {
    return false;
  }
}
