package tern.checker.engine;

import java.util.Locale;

/// The strategy by which the fuzzer chooses its random walks.
public enum Strategy {
  /// Schedules steps by random priorities. Most walks start from a saved state that gave new
  /// coverage. If a step causes a fatal failure, the fuzzer undoes it and tries another.
  GUIDED,
  /// Schedules steps by random priorities, and never copies a state. To return to a state that gave
  /// new coverage, the fuzzer replays the steps that led there. Half of the replays are mutated:
  /// one step is removed and another is inserted.
  REPLAY,
  /// Chooses uniformly among the enabled steps, and starts every walk in the initial state.
  UNIFORM;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
