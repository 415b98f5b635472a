package tern.engine.moves;

import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.engine.system.Thrown;

/// The parts of a state that a [PropertyEvaluator] reads.
public interface StateView<S> {
  /// The result of [#nodesId] if the node values have no common id.
  int NO_ID = -1;

  /// Returns the state vector, which begins with the ids of the node values.
  int[] cells();

  /// Returns an id that states share only if the questions about nodes have the same answers, or
  /// [#NO_ID].
  int nodesId();

  /// Whether no channel holds a message, apart from channels that their receiver ignores.
  boolean linksAreEmpty();

  /// Returns the name of a node's fatal failure, or null. A state with a failure has no steps.
  @Nullable String failure();

  /// Whether the state has no step but [idle ones][PropertyEvaluator#idleSteps], although it is
  /// within the bound, no node has failed and the protocol has not thrown.
  boolean isDeadEnd();

  S state();

  /// Tests this state of a `NumberedMachine`, if possible without building it.
  default boolean testNumbers(Predicate<S> test) {
    return test.test(state());
  }

  /// Tests the step of a `NumberedMachine` that is being visited.
  default boolean testNumbersOfStep(BiPredicate<S, S> test) {
    throw new IllegalStateException("no step is being visited");
  }

  /// Returns the facts of a state machine's only node, or null for any other system. These facts
  /// cannot be cached, as a [StateVectorCodec] gives the node's value no id.
  default @Nullable NodeFacts machineFacts() {
    return null;
  }

  /// Records an exception as a violation in this state. Returns false if the caller must rethrow it
  /// instead.
  ///
  /// @param property the name of the property that threw
  default boolean recover(String property, Throwable e) {
    return false;
  }

  /// Like [#recover], for an exception that no single property has thrown.
  default boolean recoverFromProtocol(Throwable e) {
    return recover(Thrown.NO_PROPERTY, e);
  }

  /// Whether a property is to be watched for changing this state in place.
  default boolean isWatched() {
    return true;
  }
}
