package tern.harness;

import tern.checker.engine.Limits;

/// A protocol has more states than it was to have: most often a counter or a list that only grows.
public final class UnboundedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnboundedException(int states, Limits limits) {
    super(
        "the search is incomplete after %,d states (limits: %,d states, %d s and the heap); bound values that keep growing, such as counters and lists, or raise the limits"
            .formatted(states, limits.states(), limits.time().toSeconds()));
  }
}
