package tern.ceph.model.invariants;

import tern.support.UserError;

/// Thrown if one of a user's invariants is neither true nor false in a state.
public final class UnevaluableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnevaluableException(String place, String invariant, String reason) {
    super("%s: TLC cannot evaluate %s: %s".formatted(place, invariant, reason));
  }

  /// Returns the error for the user.
  ///
  /// @param state a phrase that identifies the state, such as `the initial state`
  public UserError in(String state) {
    return new UserError(String.valueOf(getMessage()).replaceFirst("\\.?$", ". In ") + state, this);
  }
}
