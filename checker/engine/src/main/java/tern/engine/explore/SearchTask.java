package tern.engine.explore;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.engine.system.Question;
import tern.engine.system.StaleDropping;

/// The arguments of one search by an [Explorer].
///
/// @param until the state at which the search stops, apart from its limits
/// @param checkpoints the writer of checkpoints, or null to save none
/// @param dropping the request to drop stale messages, or null to keep all
record SearchTask<S, N, M, E>(
    List<Question<S, N>> questions,
    Limits limits,
    ExploreProgress progress,
    Until until,
    @Nullable Checkpoints<N, M, E> checkpoints,
    @Nullable StaleDropping<N> dropping) {
  /// The state at which a search stops.
  enum Until {
    /// The last reachable state.
    EXHAUSTED,
    /// The first state in which the first question is true.
    GOAL
  }

  /// Returns the task of searching all states.
  static <S, N, M, E> SearchTask<S, N, M, E> exhaustive(
      List<Question<S, N>> questions,
      Limits limits,
      ExploreProgress progress,
      @Nullable Checkpoints<N, M, E> checkpoints) {
    return new SearchTask<>(
        questions, limits, progress, Until.EXHAUSTED, checkpoints, /* dropping= */ null);
  }

  /// Returns the task of repeating this search within other limits, without checkpoints.
  SearchTask<S, N, M, E> again(Limits others) {
    return new SearchTask<>(questions, others, progress, until, /* checkpoints= */ null, dropping);
  }

  SearchTask<S, N, M, E> withDropping(@Nullable StaleDropping<N> other) {
    return new SearchTask<>(questions, limits, progress, until, checkpoints, other);
  }
}
