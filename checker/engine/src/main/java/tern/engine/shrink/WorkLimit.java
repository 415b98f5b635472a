package tern.engine.shrink;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import tern.engine.system.Subject;

/// Limits each phase of a [Shrinker] by counted work, which is the same in every run.
///
/// The steps that a phase replays are limited by the length of its trace. For a subject that lists
/// steps slowly, so are the steps that it lists. A state then counts only once, since the subject
/// remembers its steps, whatever it really has in its cache.
final class WorkLimit {
  static final long NONE = Long.MAX_VALUE;

  /// The steps that a phase may replay, however short its trace is.
  private static final long REPLAYED = 100_000;

  /// The further steps that it may replay for each step of the trace.
  private static final long REPLAYED_PER_STEP = 200;

  private final Subject subject;
  private final Set<Object> seen = new HashSet<>();
  private long maxListed = NONE;
  private long listed;
  private long replaysLeft;

  WorkLimit(Subject subject) {
    this.subject = subject;
  }

  void setMaxListed(long steps) {
    maxListed = steps;
  }

  /// Begins a phase that shortens a trace of `length` steps.
  void beginPhase(int length) {
    listed = 0;
    replaysLeft = REPLAYED + REPLAYED_PER_STEP * length;
  }

  /// Counts a step of a replay, and the subject's current state.
  void chargeReplay() {
    replaysLeft--;
    chargeState();
  }

  /// Counts the subject's current state and its steps.
  void chargeState() {
    if (maxListed != NONE && seen.add(Objects.requireNonNull(subject.save()))) {
      listed += 1 + subject.steps();
    }
  }

  /// Whether the current state alone has more steps than a phase may list.
  boolean isBelowCostOfState() {
    return subject.steps() > maxListed;
  }

  boolean isReached() {
    return replaysLeft <= 0 || listed >= maxListed;
  }
}
