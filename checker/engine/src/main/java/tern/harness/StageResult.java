package tern.harness;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.engine.verdict.Judgement;

/// The result of one search from a [Stage]. No outcome means that a property holds, as a staged
/// search leaves out behaviours.
///
/// @param <S> a state
/// @param <E> an event
public final class StageResult<S, E> {
  /// The reason why a search has ended.
  public enum Outcome {
    /// A state satisfies the goal.
    REACHED,
    /// An invariant is false, a node has failed, or a step or a property has thrown.
    VIOLATED,
    /// The allowed events lead neither to the goal nor to a violation, within the protocol's bound
    /// if it has one.
    EXHAUSTED,
    /// The search found neither the goal nor a violation within its limit on states, time or
    /// memory. Either may lie beyond that limit.
    LIMIT
  }

  private final Outcome outcome;
  private final Stage<S, E> end;
  private final String verdict;
  private final Judgement judgement;
  private final @Nullable String violated;
  private final @Nullable Throwable thrown;

  private StageResult(
      Outcome outcome,
      Stage<S, E> end,
      String verdict,
      Judgement judgement,
      @Nullable String violated,
      @Nullable Throwable thrown) {
    this.outcome = outcome;
    this.end = end;
    this.verdict = verdict;
    this.judgement = judgement;
    this.violated = violated;
    this.thrown = thrown;
  }

  static <S, E> StageResult<S, E> of(
      Outcome outcome, Stage<S, E> end, String verdict, Judgement judgement) {
    return new StageResult<>(
        outcome, end, verdict, judgement, /* violated= */ null, /* thrown= */ null);
  }

  static <S, E> StageResult<S, E> reached(Stage<S, E> end, String verdict) {
    return of(Outcome.REACHED, end, verdict, Judgement.passed());
  }

  static <S, E> StageResult<S, E> violated(
      Stage<S, E> end, String name, String verdict, @Nullable Throwable thrown) {
    var judgement = Judgement.violated();
    return new StageResult<>(Outcome.VIOLATED, end, verdict, judgement, name, thrown);
  }

  /// Returns the reason why the search has ended.
  public Outcome outcome() {
    return outcome;
  }

  /// Returns the stage at the goal or the violation, or else the one at which the search began.
  public Stage<S, E> end() {
    return end;
  }

  /// Returns the name of the violation, if there is one, as in [Violation#property].
  public Optional<String> violated() {
    return Optional.ofNullable(violated);
  }

  /// Returns the exception, if the violation is that a step or a property has thrown.
  public Optional<Throwable> thrown() {
    return Optional.ofNullable(thrown);
  }

  /// Returns the stage at the goal. Intended for tests.
  ///
  /// @throws AssertionError with the whole trace, if the search has not reached its goal
  public Stage<S, E> requireReached() {
    throwIfViolated();
    if (outcome != Outcome.REACHED) {
      throw failure("the goal was not reached from the final state");
    }
    return end;
  }

  /// Returns this result, even if the search has stopped at a limit that you have set. Intended for
  /// tests.
  ///
  /// @throws AssertionError with the whole trace, if the search has found a violation, or with the
  ///   reason why it is not decided: a default limit, a full heap, or a doubt that was not
  ///   [skipped][Stage#skip]
  public StageResult<S, E> requireNoViolation() {
    throwIfViolated();
    if (!judgement.passes()) {
      throw judgement.failure(verdict);
    }
    return this;
  }

  private void throwIfViolated() {
    if (outcome == Outcome.VIOLATED) {
      throw withThrown(end.failure(verdict));
    }
  }

  /// Like [Stage#failure] at the [#end], with this result's verdict below `explanation`.
  public AssertionError failure(String explanation) {
    return withThrown(end.failure(explanation, Optional.of(toString())));
  }

  private AssertionError withThrown(AssertionError error) {
    thrown().ifPresent(error::addSuppressed);
    return error;
  }

  /// Returns the verdict in one line, after any doubts and skips.
  @Override
  public String toString() {
    return String.join(" ", Copy.with(judgement.lines(), verdict));
  }
}
