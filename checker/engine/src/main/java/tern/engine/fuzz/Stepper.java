package tern.engine.fuzz;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;
import tern.engine.usercode.Watchdog;

/// Takes the steps that walks choose, one walk after another. It keeps the current walk's schedule,
/// counts events against the limits, reports new violations, and adds novel states to the corpus.
final class Stepper {
  /// The coverage hash for a violation that no step has caused.
  private static final long NO_FEATURE = 0;

  /// The receiver of each violation that the state before did not have.
  interface Listener {
    /// Returns whether no further step may be taken, so that the subject stays in its state.
    ///
    /// @param feature the coverage hash of the state
    boolean onViolation(String name, long feature);
  }

  final Subject subject;
  final Corpus corpus;

  /// The entries that walks have added to the corpus, until the campaign collects them.
  final List<Corpus.Entry> novel = new ArrayList<>();

  /// The maximum number of events of all walks together.
  final long quota;

  private final Listener listener;
  private final int stepLimit;
  private final Set<String> actions = new HashSet<>();
  private long events;
  private boolean isStopped;
  private boolean countsVisits;
  private @Nullable WalkObserver observer;

  // The current walk.
  private SchedulePrefix prefix = SchedulePrefix.START;
  private long eventsBeforeWalk;
  private int maxLength;
  private boolean measuresCoverage;

  /// The violations of the current state that the listener has received.
  private List<String> reported = List.of();

  /// Prepares to take `quota` events, in walks that are cut off after `stepLimit` steps.
  Stepper(Subject subject, long quota, int stepLimit, SplittableRandom random, Listener listener) {
    this.subject = subject;
    this.quota = quota;
    this.stepLimit = stepLimit;
    this.corpus = new Corpus(random);
    this.listener = listener;
  }

  /// Makes the walks report each [visit][Corpus#visit] to known coverage.
  void countVisits() {
    countsVisits = true;
  }

  void setObserver(@Nullable WalkObserver observer) {
    this.observer = observer;
  }

  private void notifyObserver() {
    if (observer != null) {
      observer.reached(prefix, subject);
    }
  }

  /// Returns the number of events of all walks so far.
  long events() {
    return events;
  }

  /// Returns the actions that any walk has taken.
  Set<String> actions() {
    return actions;
  }

  /// Returns the steps to the current state.
  SchedulePrefix prefix() {
    return prefix;
  }

  /// Counts steps that were taken without this stepper.
  void addForeign(long moreEvents, Collection<String> moreActions) {
    events += moreEvents;
    actions.addAll(moreActions);
  }

  /// Replays the last `steps` [foreign][#addForeign] steps from the initial state, without counting
  /// them again, and returns the answer of `replay`. A violation gets the number of its own event.
  boolean replayForeign(int steps, BooleanSupplier replay) {
    long counted = events;
    events -= steps;
    measuresCoverage = false;
    reset();
    boolean answer = replay.getAsBoolean();
    events = counted;
    return answer;
  }

  /// Begins a walk, which then calls [#reset] or [#resume].
  ///
  /// @param measuresCoverage whether the walk adds its novel states to the corpus
  void beginWalk(int maxLength, boolean measuresCoverage) {
    this.eventsBeforeWalk = events;
    this.maxLength = maxLength;
    this.measuresCoverage = measuresCoverage;
  }

  /// Lowers the maximum length of the current walk.
  void shortenTo(int length) {
    maxLength = length;
  }

  long eventsOfWalk() {
    return events - eventsBeforeWalk;
  }

  /// Whether the walk has reached the limit on its steps while a step is enabled.
  boolean isCutOff() {
    return prefix.length >= stepLimit && !isStopped && subject.steps() > 0;
  }

  /// Ends the subject's walk, and reports a failure to do so.
  void endWalk() {
    subject.end();
    reportViolations(NO_FEATURE);
  }

  /// Whether the limits allow another step, and the time is not up.
  boolean canTake() {
    return isWithinLimits() && !Watchdog.isOverdue();
  }

  boolean isWithinLimits() {
    return hasQuota() && !isAtMaxLength() && !isStopped;
  }

  boolean hasQuota() {
    return events < quota;
  }

  boolean isAtMaxLength() {
    return prefix.length >= maxLength;
  }

  /// Whether the listener has forbidden further steps.
  boolean isStopped() {
    return isStopped;
  }

  void reset() {
    prefix = SchedulePrefix.START;
    Watchdog.at(prefix);
    subject.reset();
    notifyObserver();
    reported = List.of();
    reportViolations(NO_FEATURE);
    if (subject.steps() == 0) {
      events++; // a simulation that no longer starts must not keep the campaign from ending
    }
  }

  /// Returns the current state, for [#resume].
  Corpus.Entry position() {
    return Corpus.Entry.withoutCoverage(prefix, subject.save());
  }

  /// Puts the subject into the state of a corpus entry. Restores the entry's snapshot if it is
  /// still valid, and otherwise replays the entry's steps. Replayed steps do not count as events,
  /// so that a run does not depend on which snapshots fit in the heap.
  void resume(Corpus.Entry entry) {
    reportViolations(NO_FEATURE); // listing the steps may have shown an exception
    prefix = entry.prefix;
    Watchdog.at(prefix);
    if (entry.state == null || !subject.restore(entry.state)) {
      replay(entry);
    }
    reported = subject.violated();
  }

  private void replay(Corpus.Entry entry) {
    subject.reset();
    for (var name : prefix.schedule()) {
      int step = subject.find(name);
      if (step == Subject.NO_STEP) { // the protocol is not deterministic
        reset();
        return;
      }
      Watchdog.at(prefix);
      subject.take(step);
    }
    entry.state = subject.save();
  }

  void take(int step) {
    var _ = takeOrUndo(step, /* before= */ null);
  }

  /// Takes a step, and returns whether the walk keeps it. Given a snapshot of the state `before`,
  /// two kinds of step are undone. One is a step that fails fatally, because early failures would
  /// hide later ones. The other is a step that changes nothing, because a scheduler would pick it
  /// forever.
  boolean takeOrUndo(int step, @Nullable Object before) {
    var choice = subject.choice(step);
    prefix = new SchedulePrefix(prefix, choice.name());
    Watchdog.at(prefix);
    subject.take(step);
    notifyObserver();
    events += subject.eventsOfLastStep();
    actions.add(choice.action());
    boolean needsFeature = measuresCoverage || !subject.violated().isEmpty();
    long feature =
        needsFeature ? Corpus.feature(subject, choice, Corpus.Measure.OUTLINE) : NO_FEATURE;
    reportViolations(feature);
    boolean changes = before == null || !before.equals(subject.save());
    if (measuresCoverage && changes && !isStopped && subject.steps() > 0) {
      remember(feature);
      remember(Corpus.feature(subject, choice, Corpus.Measure.DETAIL));
    }
    if (before == null || isStopped || (changes && !subject.hasFailed())) {
      return true;
    }
    subject.restore(before);
    prefix = prefix.before;
    reported = subject.violated();
    return false;
  }

  private void reportViolations(long feature) {
    var before = reported;
    reported = subject.violated();
    for (var name : reported) {
      if (!before.contains(name)) {
        isStopped |= listener.onViolation(name, feature);
      }
    }
  }

  /// Adds the current state to the corpus if its coverage is new.
  private void remember(long feature) {
    if (!corpus.has(feature)) {
      var entry = new Corpus.Entry(feature, prefix, subject.save());
      corpus.add(entry);
      novel.add(entry);
    } else if (countsVisits) {
      corpus.visit(feature, prefix);
    }
  }
}
