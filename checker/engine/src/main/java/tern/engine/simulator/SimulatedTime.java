package tern.engine.simulator;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.text.Text;

/// The clock of a `Simulator`, with the limit on the steps that only let time pass.
final class SimulatedTime {
  /// The least time that passes in the calm phase between the cause of a step and the step.
  static final Duration LATENCY = Duration.ofMillis(1);

  private static final Instant START = Instant.parse("2000-01-01T00:00:00Z");
  private static final Duration DEFAULT_LONGEST_WAIT = Duration.ofDays(1);
  private static final int MAX_WAIT_DAYS = 10_000;

  private Duration now = Duration.ZERO;

  /// Whether the code can tell how much time has passed.
  private boolean isObserved;

  /// Whether the code has set a timer. A wait then changes its order with timers that are set
  /// later.
  private boolean hasTimer;

  private boolean hasWaited;

  /// The limit that was given to `Simulator.waits`, if any.
  private @Nullable Duration longestWait;

  /// The time at which the calm phase began, or zero before that.
  private Duration calmSince = Duration.ZERO;

  /// Whether a periodic task has yet to make up a run that it missed before the calm phase.
  private boolean hasMissedRun;

  /// Returns the time since the start.
  Duration now() {
    return now;
  }

  Instant instant() {
    return START.plus(now);
  }

  /// Moves the clock forward to `time`, unless it is past that already.
  void advanceTo(Duration time) {
    now = time.compareTo(now) > 0 ? time : now;
  }

  /// Lets time pass, as a `Wait` step does.
  void waitFor(Duration time) {
    now = now.plus(time);
    hasWaited = true;
  }

  void beginCalm() {
    calmSince = now;
  }

  /// Notes the time at which a periodic task's next run is due.
  void noteNextRun(Duration due) {
    hasMissedRun |= due.compareTo(calmSince) < 0;
  }

  /// Whether a run that was due before the calm phase has been noted since the last call.
  boolean takeMissedRun() {
    boolean result = hasMissedRun;
    hasMissedRun = false;
    return result;
  }

  void noteObserved() {
    isObserved = true;
  }

  boolean isObserved() {
    return isObserved;
  }

  void noteTimer() {
    hasTimer = true;
  }

  void limitWaits(Duration longest) {
    if (longest.isNegative() || longest.toDays() > MAX_WAIT_DAYS) {
      throw new InvalidProtocolException(
          "the longest wait is " + longest, Text.format("use 0 to %,d days", MAX_WAIT_DAYS));
    }
    longestWait = longest;
  }

  /// Returns the longest time that the next step may let pass, in milliseconds.
  long longestWaitMillis() {
    return isObserved || hasTimer
        ? Objects.requireNonNullElse(longestWait, DEFAULT_LONGEST_WAIT).toMillis()
        : 0;
  }

  /// Whether a calm phase that reaches one of its limits has failed; see `Simulator.waits`.
  boolean mustRecoverInTime() {
    return !isObserved || !hasUndeclaredWait();
  }

  /// Whether time has passed by a `Wait` step.
  boolean hasWaited() {
    return hasWaited;
  }

  /// Whether time has passed by a `Wait` step, although the simulation has set no limit on those.
  boolean hasUndeclaredWait() {
    return hasWaited && longestWait == null;
  }
}
