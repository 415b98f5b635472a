package tern.engine.explore;

/// The conditions under which a search stops before it reaches its [Limits].
///
/// @param depth the number of breadth-first levels to check; the initial states are level 1
/// @param afterViolation the number of states to check before a violation stops the search
/// @param whenAllViolated whether the search stops as soon as every question is violated
public record EarlyStop(int depth, int afterViolation, boolean whenAllViolated) {
  /// The `depth` or `afterViolation` that never stops a search.
  public static final int UNLIMITED = Integer.MAX_VALUE;

  /// The conditions under which no search stops early.
  public static final EarlyStop NEVER = new EarlyStop(UNLIMITED, UNLIMITED);

  /// The number of states up to which a search is short enough to wait for its end.
  public static final int SMALL_SEARCH = 100_000;

  public EarlyStop {
    if (depth < 1) {
      throw new IllegalArgumentException("the depth must be at least 1: " + depth);
    }
  }

  public EarlyStop(int depth, int afterViolation) {
    this(depth, afterViolation, /* whenAllViolated= */ false);
  }
}
