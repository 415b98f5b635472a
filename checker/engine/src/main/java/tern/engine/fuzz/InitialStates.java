package tern.engine.fuzz;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.engine.system.Subject;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.usercode.Watchdog;

/// Checks the initial states of a subject that has several, since walks begin in only some.
final class InitialStates {
  /// The number of states after which the subject may free memory.
  private static final int STATES_PER_TIDY = 2_000;

  private final Subject subject;
  private final Consumer<List<String>> onViolation;
  private final Spliterator.OfInt steps;
  private final Set<String> violated = new HashSet<>();
  private final long total;
  private long unchecked;
  private boolean isOutOfTime;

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
    this.total = steps.estimateSize();
    this.unchecked = total;
  }

  boolean areChecked() {
    return unchecked == 0;
  }

  /// Checks states until `isTimeUp`, or until one has a new violation. Returns whether one has.
  boolean checkUntil(BooleanSupplier isTimeUp) {
    int known = violated.size();
    while (!areChecked() && violated.size() == known) {
      if (isTimeUp.getAsBoolean()) {
        isOutOfTime = true;
        break;
      }
      if (unchecked % STATES_PER_TIDY == 0) {
        subject.tidy();
      }
      Watchdog.atStart();
      subject.reset();
      steps.tryAdvance((int step) -> check(step));
      unchecked--;
    }
    return violated.size() > known;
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

  /// Returns a doubt with the number of states that are left, if there are any.
  Optional<Warning> warning() {
    var text = Text.format("%,d of %,d initial states were not checked", unchecked, total);
    var remedy = isOutOfTime ? "; raise the time limit, or limit only the events" : "";
    return areChecked()
        ? Optional.empty()
        : Optional.of(Warning.unfinished(text + remedy).lasting());
  }
}
