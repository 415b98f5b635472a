package tern.engine.trace;

import java.util.stream.Stream;
import tern.engine.actors.DeadEnds;
import tern.engine.actors.StableText;
import tern.engine.trace.Interpreter.Transition;

/// An enabled step, with the title by which the browser page tells it from the other steps of its
/// state.
public final class PageStep<N, M, E> {
  private final StepTitle title;
  private final StateParts<N, M> from;
  private final Transition<N, M, E> transition;
  private final StateParts<N, M> next;

  PageStep(
      StepTitle title,
      StateParts<N, M> from,
      Transition<N, M, E> transition,
      StateParts<N, M> next) {
    this.title = title;
    this.from = from;
    this.transition = transition;
    this.next = next;
  }

  public StepTitle title() {
    return title;
  }

  /// Whether a text is this step's title as a diagram may print it: with the names of a record's
  /// components, and with the number 1 for the first of several outcomes.
  public boolean hasTitleInDiagrams(String text) {
    var labelled = StepTitle.escaped(StableText.labelled(transition.move().event()));
    return Stream.of(
            new StepTitle(labelled, title.occurrence()).text(),
            title.withNumber(labelled),
            title.withNumber(title.name()))
        .anyMatch(it -> StepTitle.areSame(it, text));
  }

  /// Returns the value that the step's node has before the step.
  public N before() {
    return from.nodes().get(transition.node());
  }

  public StateParts<N, M> from() {
    return from;
  }

  public Transition<N, M, E> transition() {
    return transition;
  }

  /// Returns the state to which the step leads.
  public StateParts<N, M> next() {
    return next;
  }

  /// Whether this step, taken in the state `from`, does not [prevent a deadlock][DeadEnds].
  public boolean isIdleIn(StateParts<N, M> from) {
    return DeadEnds.isIdle(transition.move().event(), () -> next.equals(from));
  }
}
