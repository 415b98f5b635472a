package tern.engine.serve;

import java.util.function.Predicate;

/// A goal of a task on the browser page.
@FunctionalInterface
public interface PageGoal<S> {
  /// Whether the end of a run satisfies the goal.
  ///
  /// @param holds tests a property by its name. It also knows the properties of deadlock and of the
  ///   last step, which the state alone does not decide.
  boolean test(S state, Predicate<String> holds);

  /// Returns the goal of reaching a state.
  static <S> PageGoal<S> of(Predicate<S> test) {
    return (state, holds) -> test.test(state);
  }
}
