package tern.checker.engine.fuzz;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.checker.engine.usercode.Watchdog;

/// Checks all initial states of a subject that has several, in portions. Walks begin in only some.
final class InitialStates {
  private final Subject subject;
  private final Consumer<List<String>> onViolation;
  private final Spliterator.OfInt steps;
  private final Set<String> violated = new HashSet<>();
  private long unchecked;

  /// The step to an initial state that has shown a mistake in the protocol, or null.
  private volatile @Nullable List<String> failed;

  /// Prepares the check, without calling the protocol's properties.
  ///
  /// @param onViolation receives the step to each state with a new violation, while the subject is
  ///   in that state
  InitialStates(Subject subject, Consumer<List<String>> onViolation) {
    this.subject = subject;
    this.onViolation = onViolation;
    this.steps = subject.startsToCheck().spliterator();
    this.unchecked = steps.estimateSize();
  }

  boolean areChecked() {
    return unchecked == 0;
  }

  /// Checks the next `count` states, or fewer if time is up.
  void check(long count, BooleanSupplier isTimeUp) {
    for (long i = 0; i < count && !areChecked() && !isTimeUp.getAsBoolean(); i++) {
      Watchdog.atStart();
      subject.reset();
      steps.tryAdvance((int step) -> check(step));
      unchecked--;
    }
  }

  private void check(int step) {
    if (step == Subject.NO_STEP) {
      return;
    }
    var taken = List.of(subject.choice(step).name());
    Watchdog.at(taken);
    failed = taken; // until the step has succeeded
    subject.take(step);
    failed = null;
    if (violated.addAll(subject.violated())) {
      onViolation.accept(taken);
    }
  }

  /// Returns the step after which a check has thrown, if any has.
  Optional<List<String>> failedWalk() {
    return Optional.ofNullable(failed);
  }
}
