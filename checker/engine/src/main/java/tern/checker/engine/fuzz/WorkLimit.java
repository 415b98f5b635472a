package tern.checker.engine.fuzz;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import tern.checker.engine.Subject;

/// Limits each phase of a [Shrinker] to a number of listed steps. A state counts only once, since
/// the subject remembers its steps. The count does not depend on what the subject really has in its
/// cache, and so is the same in every run.
final class WorkLimit {
  static final long NONE = Long.MAX_VALUE;

  private final Subject subject;
  private final long maxWork;
  private final Set<Object> seen = new HashSet<>();
  private long work;

  WorkLimit(Subject subject, long maxWork) {
    this.subject = subject;
    this.maxWork = maxWork;
  }

  void beginPhase() {
    work = 0;
  }

  /// Counts the subject's current state and its steps.
  void charge() {
    if (maxWork != NONE && seen.add(Objects.requireNonNull(subject.save()))) {
      work += 1 + subject.steps();
    }
  }

  /// Whether the current state alone has more steps than a phase may list.
  boolean isBelowCostOfState() {
    return subject.steps() > maxWork;
  }

  boolean isReached() {
    return work >= maxWork;
  }
}
