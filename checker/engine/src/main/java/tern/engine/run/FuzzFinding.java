package tern.engine.run;

import tern.engine.shrink.ShrunkViolation;

/// A violation that a fuzzing run reports.
///
/// @param schedule the replay of the shrunk steps
public record FuzzFinding<S, E>(ShrunkViolation shrunk, ReplayedSchedule<S, E> schedule) {
  /// Whether replays have shown the violation again. If not, the schedule has only its steps, and
  /// its text says why.
  public boolean isConfirmed() {
    return schedule.isConfirmed;
  }
}
