package tern.engine.system;

/// The treatment of an exception from a user's protocol or property during a search or a walk.
public enum OnException {
  /// The exception becomes a violation, and the call that has thrown yields no moves.
  RECORD,
  /// The exception ends the search.
  RETHROW
}
