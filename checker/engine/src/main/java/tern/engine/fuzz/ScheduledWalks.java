package tern.engine.fuzz;

import static tern.engine.system.Subject.NO_STEP;

import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Strategy;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;
import tern.engine.system.TimedSubject;

/// Takes the walks whose steps a [Scheduler] picks. A walk of a [TimedSubject] also has a seeding
/// and an opening at its start, waits between its steps, and a calm phase at its end.
final class ScheduledWalks {
  /// One in this many walks that might [replay][Start#REPLAYED] a schedule starts afresh.
  private static final int FRESH_ODDS = 4;

  private static final int FRESH_ODDS_IF_TIMED = 2;

  /// The number of walks over which the length of a timed system's walks grows to its maximum. Such
  /// walks never end by themselves, and short ones find shallow bugs sooner.
  private static final int GROWTH_WALKS = 32;

  private static final int MIN_STEPS = 20;

  /// An index that no step of a schedule has.
  private static final int NO_INDEX = -1;

  /// The state from which a walk sets out. While the corpus is empty, it is the initial state.
  enum Start {
    INITIAL,
    /// The snapshot of a corpus entry.
    RESUMED,
    /// Mostly the state after the steps of a corpus entry, which may be mutated.
    REPLAYED
  }

  /// The rules in which the walks of a campaign differ from samples.
  ///
  /// @param undoes whether useless steps are [undone][Stepper#takeOrUndo]
  /// @param calmShare the part of all events that calm phases may take
  record Rules(boolean undoes, double calmShare) {}

  private final Stepper stepper;
  private final Subject subject;
  private final @Nullable TimedSubject timed;
  private final @Nullable EvaluatorWalks evaluatorWalks;
  private final Rules rules;
  private final int stepLimit;
  private final boolean avoidsStutters;
  private final SplittableRandom random;
  private final Scheduler scheduler;

  /// The enabled steps that the scheduler must not pick.
  private final BitSet barred = new BitSet();

  /// Whether the last walk has run out of steps, so that the next one probably will.
  private boolean lastWalkRanOut;

  private long calmEvents;

  ScheduledWalks(
      Stepper stepper,
      CampaignSettings settings,
      Rules rules,
      @Nullable EvaluatorWalks evaluatorWalks,
      SplittableRandom random) {
    this.stepper = stepper;
    this.subject = stepper.subject;
    this.timed = subject instanceof TimedSubject it ? it : null;
    this.evaluatorWalks = evaluatorWalks;
    this.rules = rules;
    this.stepLimit = settings.steps();
    this.avoidsStutters = settings.strategy() != Strategy.UNIFORM;
    this.random = random;
    this.scheduler = new Scheduler(random, /* hasTimers= */ timed != null, stepLimit);
    if (timed != null) {
      stepper.countVisits();
    }
  }

  /// Returns the most steps that a campaign's walk may take.
  ///
  /// @param number the walk's position among those of its thread, from 1
  int maxLength(Strategy scheduling, long number) {
    if (timed == null || scheduling != Strategy.REPLAY) {
      return stepLimit;
    }
    long grown = stepLimit * Math.min(number, GROWTH_WALKS) / GROWTH_WALKS;
    return (int) Math.min(stepLimit, Math.max(MIN_STEPS, grown));
  }

  /// Makes the seeding of the next walk independent of the walks so far.
  void forgetSeeding() {
    if (timed != null) {
      timed.forgetSeeding();
    }
  }

  /// Whether the last walk has only shown how to schedule a simulation: that its walks are short,
  /// or that they need random numbers.
  boolean wasTrial() {
    return timed != null
        && timed.violated().isEmpty()
        && (scheduler.isShort() || timed.lacksSeeding());
  }

  /// Takes a walk of up to `maxLength` steps.
  ///
  /// @param measuresCoverage whether the walk adds its novel states to the corpus
  WalkStatistics walk(Strategy scheduling, Start start, boolean measuresCoverage, int maxLength) {
    stepper.beginWalk(maxLength, measuresCoverage);
    scheduler.begin(scheduling);
    goTo(start);
    if (timed != null && timed.calm() != NO_STEP && isCalmDue()) {
      stepper.shortenTo(scheduler.calmAfter(stepper.prefix().length, maxLength));
    }
    var scheduled = SchedulePrefix.START;
    while (tryWaiting() || (canContinue() && tryNextStep())) {
      scheduled = stepper.prefix();
    }
    boolean isCutOff = stepper.isCutOff();
    lastWalkRanOut = subject.steps() == 0;
    scheduler.end(subject);
    if (timed != null) {
      endInCalm(timed);
    }
    return new WalkStatistics(stepper.eventsOfWalk(), isCutOff, scheduled);
  }

  private void goTo(Start start) {
    var corpus = stepper.corpus;
    if (start == Start.INITIAL || corpus.size() == 0 || (start == Start.REPLAYED && drawsFresh())) {
      stepper.reset();
      if (timed != null) {
        takeIfPossible(timed.seeding(random));
        timed.opening(random, lastWalkRanOut).forEach(name -> takeIfPossible(subject.find(name)));
      }
    } else if (start == Start.RESUMED) {
      stepper.resume(corpus.draw());
    } else {
      mutate(corpus.draw().prefix.schedule());
    }
  }

  private boolean drawsFresh() {
    return random.nextInt(timed == null ? FRESH_ODDS : FRESH_ODDS_IF_TIMED) == 0;
  }

  private void takeIfPossible(int step) {
    if (step != NO_STEP && !isAvoided(step) && stepper.isWithinLimits()) {
      stepper.take(step);
    }
  }

  /// Replays a schedule. Unless the subject is timed, half of the replays omit one step and insert
  /// another.
  private void mutate(List<String> schedule) {
    stepper.reset();
    boolean changed = timed == null && random.nextBoolean();
    int omitted = changed ? random.nextInt(schedule.size()) : NO_INDEX;
    int inserted = changed ? random.nextInt(schedule.size()) : NO_INDEX;
    for (int i = 0; i < schedule.size() && canContinue(); i++) {
      if (i == inserted) {
        tryNextStep();
      }
      int step = i == omitted ? NO_STEP : subject.find(schedule.get(i));
      if (step != NO_STEP && !isAvoided(step) && canContinue()) {
        stepper.take(step);
      }
    }
  }

  private boolean isAvoided(int step) {
    return timed != null && timed.isAvoided(step);
  }

  /// Whether a step is enabled, and the limits allow it.
  private boolean canContinue() {
    return stepper.canTake()
        && subject.steps() > 0
        && (evaluatorWalks == null || !evaluatorWalks.isOverdue());
  }

  /// Takes the scheduler's next step, and returns false if no usable step is left.
  private boolean tryNextStep() {
    var before = rules.undoes ? subject.save() : null;
    if (evaluatorWalks != null) {
      evaluatorWalks.noteListed(subject.steps());
    }
    barred.clear();
    boolean barsStutters = avoidsStutters && stepper.prefix().length > 0;
    for (int step = 0; step < subject.steps(); step++) {
      if (isAvoided(step) || (barsStutters && subject.stutters(step))) {
        barred.set(step);
      }
    }
    while (stepper.hasQuota()) {
      int step = scheduler.pick(subject, barred);
      if (step == NO_STEP) {
        break;
      } else if (stepper.takeOrUndo(step, before)) {
        return true;
      }
      barred.set(step);
    }
    return false;
  }

  /// Lets time pass if the subject chooses to, which may enable a step, and returns whether it did.
  private boolean tryWaiting() {
    int step =
        timed != null && stepper.isWithinLimits() ? timed.waiting(random, lastWalkRanOut) : NO_STEP;
    if (step != NO_STEP) {
      stepper.take(step);
    }
    return step != NO_STEP;
  }

  /// Runs the calm phase, if there is one, unless such phases have had their share of the events.
  private void endInCalm(TimedSubject system) {
    int calm = system.calm();
    // The phase after a finished walk is not counted, or short walks would use up the whole share.
    boolean isFree = system.steps() == 0;
    if (calm != NO_STEP && (isCalmDue() || isFree) && !stepper.isStopped()) {
      stepper.take(calm);
      calmEvents += isFree ? 0 : system.eventsOfLastStep();
    }
  }

  private boolean isCalmDue() {
    return calmEvents <= rules.calmShare * stepper.events();
  }
}
