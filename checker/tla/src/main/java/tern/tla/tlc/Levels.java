package tern.tla.tlc;

import tern.engine.Internal;

/// The levels of TLA+ expressions, as [SpecOutline.Operator#level] gives them.
@Internal
public final class Levels {
  /// An expression without variables.
  public static final int CONSTANT = 0;

  /// A state function or state predicate: an expression with variables, but without primes.
  public static final int STATE = 1;

  /// An expression with primed variables.
  public static final int ACTION = 2;

  /// A formula about whole behaviours.
  public static final int TEMPORAL = 3;

  private Levels() {}
}
