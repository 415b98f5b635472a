package tern.checker.engine;

import java.util.Locale;

/// The strategy by which the fuzzer chooses its random walks.
public enum Strategy {
  /// Schedules steps by random priorities. Most walks resume from a saved novel state, and the
  /// fuzzer backtracks from a step that causes a fatal failure.
  GUIDED,
  /// Schedules steps by random priorities, without copying states. The fuzzer reaches a novel state
  /// again by replaying its schedule, half of the time with one step removed and one inserted.
  REPLAY,
  /// Chooses uniformly among the enabled steps, and starts every walk in the initial state.
  UNIFORM;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
