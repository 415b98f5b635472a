package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// Looks at the states of a [StateGraph] again, one after the other; for one thread.
///
/// @param <S> a state as a whole
/// @param <E> what happens in a step
public final class Cursor<S, E> {
  private final Expander<S, ?, ?, E> expander;
  private final TransitionCache<S, ?, ?, E> cache;
  private final PropertyEvaluator<S, ?> evaluator;
  private final PairTable roots;

  /// Takes steps in turn.
  @FunctionalInterface
  public interface StepVisitor {
    /// Takes one.
    ///
    /// @param event its number, see [Cursor#event]
    /// @param owed whether it must be taken in time
    /// @param successor the number of the state it leads to
    void step(int event, boolean owed, int successor);
  }

  Cursor(TransitionCache<S, ?, ?, E> cache, PropertyEvaluator<S, ?> evaluator) {
    this.expander = new Expander<>(cache);
    this.cache = cache;
    this.evaluator = evaluator;
    this.roots = cache.tree.root();
  }

  /// Goes to a state of the graph.
  public void go(int state) {
    expander.load(roots.get(state + 1));
  }

  /// Calls `visitor` with each step from the state that this is at.
  public void forEachStep(StepVisitor visitor) {
    expander.forEachStep((event, owed, next, changed) ->
        visitor.step(event, owed, roots.find(expander.root(next, changed)) - 1));
  }

  /// Whether no node has anything under way and all links are empty.
  public boolean isQuiet() {
    return evaluator.isQuiet(expander);
  }

  /// Whether some node is gone for good, and all that is under way at others waits for it.
  public boolean isSettled() {
    return evaluator.isSettled(expander);
  }

  /// What went wrong so badly that there are no steps from here.
  public @Nullable String failure() {
    return expander.failure();
  }

  /// The state that this is at, as a whole.
  public S state() {
    return expander.state();
  }

  /// The name of the action that an event is an instance of.
  public String action(int event) {
    return cache.action(event);
  }

  /// The event with a number that a [StepVisitor] was given.
  public E event(int number) {
    return cache.event(number);
  }
}
