package tern.checker.engine.liveness;

import java.util.Optional;

/// The result for one liveness property: whether all of its tasks eventually end.
///
/// @param property the property's name
/// @param failed the number of states with a fatal failure in which such a task is still in
///   progress
/// @param lasso a counterexample without a failure, with a shortest stem, if there is one
public record Ends<S, E>(String property, int failed, Optional<Lasso<S, E>> lasso) {
  public Answer answer() {
    return Answer.of(failed > 0, lasso.isPresent());
  }
}
