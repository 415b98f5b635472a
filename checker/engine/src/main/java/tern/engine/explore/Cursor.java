package tern.engine.explore;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.Expander;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.StateView;
import tern.engine.moves.TransitionCache;

/// Reads the states of a [StateGraph] and recomputes their steps. A state is read in two stages:
///
/// 1. [#go] moves to the state. [#state], [#isQuiet] and [#isSettled] then describe it.
/// 2. [#forEachStep] computes its steps. [#failure] and [#isOutside] then describe it too. Until
///    then, they still describe the state whose steps were last computed.
///
/// A cursor is not thread-safe, but each thread may have its own.
///
/// @param <S> the global state
/// @param <E> an event: an action with its parameters
public final class Cursor<S, E> {
  private final Expander<S, ?, ?, E> expander;
  private final TransitionCache<S, ?, ?, E> cache;
  private final PropertyEvaluator<S, ?> evaluator;
  private final StateGraph<S, E> graph;
  private int stateNumber;

  /// Whether the last steps came from the [RecordedSteps], and not from the expander.
  private boolean wereRecorded;

  /// A callback for the steps of a state.
  @FunctionalInterface
  public interface StepVisitor {
    /// Visits one step.
    ///
    /// @param event the number of the step's event; see [Cursor#event]
    /// @param owed whether the step is weakly fair; see `Move.owed`
    /// @param successor the number of the state that the step leads to
    void step(int event, boolean owed, int successor);
  }

  Cursor(
      StateGraph<S, E> graph,
      TransitionCache<S, ?, ?, E> cache,
      PropertyEvaluator<S, ?> evaluator) {
    this.expander = new Expander<>(cache);
    this.cache = cache;
    this.evaluator = evaluator;
    this.graph = graph;
  }

  /// Moves the cursor to the state with the given number.
  public void go(int state) {
    stateNumber = state;
    expander.load(graph.root(state));
  }

  /// Calls `visitor` with each step from the current state.
  public void forEachStep(StepVisitor visitor) {
    RecordedSteps.Visitor byRoot =
        (event, fair, root) -> visitor.step(event, fair, graph.successor(stateNumber, root));
    wereRecorded =
        graph.recordedSteps != null && graph.recordedSteps.forEachStep(stateNumber, byRoot);
    if (!wereRecorded) {
      expander.forEachStep(
          (event, fair, next, changed) -> byRoot.step(event, fair, expander.root(next, changed)));
    }
  }

  /// Whether the current state is quiescent: no node has work in progress and no message is in
  /// flight.
  public boolean isQuiet() {
    return testState(evaluator::isQuiet);
  }

  /// Whether the unfinished work in the current state is allowed to wait forever. This is so if
  /// some node is permanently down and all work waits for that node, or if `NodeSystem.isHeldUp` is
  /// true of some node.
  public boolean isSettled() {
    return testState(evaluator::isSettled);
  }

  /// Tests the current state. The answer is false if the test meets an exception that the search
  /// has already recorded as a violation.
  private boolean testState(Predicate<StateView<S>> test) {
    try {
      return test.test(expander);
    } catch (Throwable e) {
      if (!cache.catches(e)) {
        throw e;
      }
      return false;
    }
  }

  /// Returns the name of the fatal failure that the last [#forEachStep] has found, or null.
  public @Nullable String failure() {
    return wereRecorded ? null : expander.failure();
  }

  /// Whether the last [#forEachStep] has found its state to be outside the bound.
  public boolean isOutside() {
    return !wereRecorded && expander.isOutside();
  }

  /// Returns the node that takes the step that a [StepVisitor] is visiting. Outside a call of
  /// [StepVisitor#step] there is no such step, and the result has no meaning.
  public int node() {
    return expander.node();
  }

  /// Whether the last [#forEachStep] has left some steps unknown, because the protocol has thrown,
  /// or because the state is outside the bound.
  public boolean lacksSteps() {
    return !wereRecorded && (expander.isOutside() || !expander.thrown().isEmpty());
  }

  /// Returns the current state.
  public S state() {
    return expander.state();
  }

  /// Returns the action name of the event with the given number.
  public String action(int event) {
    return cache.action(event);
  }

  /// Returns the event for a number that was passed to a [StepVisitor].
  public E event(int number) {
    return cache.event(number);
  }
}
