package tern.checker.engine.fuzz;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.checker.engine.usercode.OptionalWork;
import tern.checker.engine.usercode.Watchdog;

/// Checks all initial states of a subject that has several, in portions. Walks begin in only some.
///
/// A check may cost far less than a step of a walk, or far more. Under a time limit, the clock
/// therefore sets the portions: the checks come first if they are likely to fit within the limit,
/// and otherwise leave most of it to the walks. Without a limit, the portions are counted, so that
/// the run can be repeated.
///
/// The last portion follows the walks, and may go past the limit. So neither a wrong estimate nor a
/// slow walk or report decides which states are checked.
final class InitialStates {
  /// The part of the time limit within which the checks must be likely to end, to be made at once.
  private static final double FITTING_SHARE = 0.9;

  /// The part of the time limit that the checks may otherwise take before any walk.
  private static final double FIRST_SHARE = 0.1;

  /// The part of the elapsed time that they may take in addition.
  private static final double LATER_SHARE = 0.3;

  /// The size of the first counted portion.
  private static final int FIRST_PORTION = 4_096;

  /// The factor by which each counted portion exceeds the one before.
  private static final int GROWTH = 4;

  /// The number of states after which the subject may free memory.
  private static final int STATES_PER_TIDY = 2_000;

  private final Subject subject;
  private final Consumer<List<String>> onViolation;
  private final Spliterator.OfInt steps;
  private final Set<String> violated = new HashSet<>();
  private final long total;
  private long unchecked;
  private long portion = FIRST_PORTION;
  private final Duration limit;
  private final long begin = OptionalWork.nanoTime();
  private long spentNanos;

  /// The time of the slowest check. The estimate leaves it out, since it may include a warm-up.
  private long slowestNanos;

  /// The step to an initial state that has shown a mistake in the protocol, or null.
  private volatile @Nullable List<String> failed;

  /// Prepares the check, without calling the protocol's properties.
  ///
  /// @param limit the time limit of the whole run
  /// @param onViolation receives the step to each state with a new violation, while the subject is
  ///   in that state
  InitialStates(Subject subject, Duration limit, Consumer<List<String>> onViolation) {
    this.subject = subject;
    this.limit = limit;
    this.onViolation = onViolation;
    this.steps = subject.startsToCheck().spliterator();
    this.total = steps.estimateSize();
    this.unchecked = total;
  }

  boolean areChecked() {
    return unchecked == 0;
  }

  /// Returns the test for the end of the portion that is due before the next round of walks.
  BooleanSupplier nextPortion() {
    if (limit.compareTo(Watchdog.NO_LIMIT) < 0) {
      return this::hasHadItsShare;
    }
    long rest = unchecked - portion;
    portion = Math.min(GROWTH * portion, total);
    return () -> unchecked <= rest;
  }

  /// Returns the time that the checks have taken.
  Duration spent() {
    return Duration.ofNanos(spentNanos);
  }

  /// Whether the checks alone have taken the time limit, which ends the last portion.
  boolean haveTakenTheLimit() {
    return spent().compareTo(limit) >= 0;
  }

  private boolean hasHadItsShare() {
    double whole = limit.toNanos();
    double each = (spentNanos - slowestNanos) / whole / Math.max(1, total - unchecked - 1);
    double elapsed = (OptionalWork.nanoTime() - begin) / whole;
    return !mayGoOn(elapsed, spentNanos / whole, each * unchecked);
  }

  /// Whether the checks go on before the next round. Each time is a fraction of the limit.
  ///
  /// @param elapsed the time of checks and walks so far
  /// @param spent the time of the checks so far
  /// @param needed an estimate of the time for the remaining checks
  static boolean mayGoOn(double elapsed, double spent, double needed) {
    return elapsed + needed <= FITTING_SHARE
        || (elapsed < 1 && spent < FIRST_SHARE + LATER_SHARE * elapsed);
  }

  /// Checks states until `isOver`, or until one has a new violation. Returns whether one has.
  boolean checkUntil(BooleanSupplier isOver) {
    int known = violated.size();
    while (!areChecked() && violated.size() == known && !isOver.getAsBoolean()) {
      long before = System.nanoTime();
      if (unchecked % STATES_PER_TIDY == 0) {
        subject.tidy();
      }
      Watchdog.atStart();
      subject.reset();
      steps.tryAdvance((int step) -> check(step));
      unchecked--;
      long nanos = System.nanoTime() - before;
      spentNanos += nanos;
      slowestNanos = Math.max(slowestNanos, nanos);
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
}
