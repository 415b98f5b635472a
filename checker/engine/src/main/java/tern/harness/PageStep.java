package tern.harness;

import tern.checker.engine.Internal;
import tern.harness.Interpreter.Transition;

/// An enabled step, with the title by which the browser page tells it from the other steps of its
/// state.
@Internal
public final class PageStep<N, M, E> {
  private final StepTitle title;
  private final Transition<N, M, E> transition;
  private final StateParts<N, M> next;

  PageStep(StepTitle title, Transition<N, M, E> transition, StateParts<N, M> next) {
    this.title = title;
    this.transition = transition;
    this.next = next;
  }

  public StepTitle title() {
    return title;
  }

  Transition<N, M, E> transition() {
    return transition;
  }

  /// Returns the state to which the step leads.
  public StateParts<N, M> next() {
    return next;
  }
}
