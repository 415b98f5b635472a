package tern.engine.liveness;

import java.util.Optional;

/// The result of checking one liveness property. Such a property requires that every [Obligation]
/// of a certain kind eventually ends.
///
/// @param property the property's name
/// @param failed the number of states in which a node has failed fatally while such an obligation
///   is in progress
/// @param lasso a counterexample that involves no fatal failure, if there is one; it reaches its
///   cycle in as few steps as possible
public record TerminationResult<S, E>(String property, int failed, Optional<Lasso<S, E>> lasso) {
  public LivenessAnswer answer() {
    return lasso.isPresent() ? LivenessAnswer.VIOLATED : LivenessAnswer.unviolated(failed);
  }
}
