package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;
import tern.checker.engine.reflect.HashMixer;
import tern.checker.engine.usercode.Watchdog;

/// Executes the random walks of one thread of a [Campaign].
final class Fuzzer {
  /// Calm phases may take one in this many events; see [Subject#calm].
  private static final int CALM_SHARE = 8;

  /// The number of walks over which the length of a timed system's walks grows to its maximum. Such
  /// walks never end by themselves, and short ones find shallow bugs sooner.
  private static final int GROWTH_WALKS = 32;

  private static final int MIN_STEPS = 20;

  /// One in this many guided walks starts in the initial state, rather than from the corpus.
  private static final int FRESH_ODDS = 4;

  private static final int FRESH_ODDS_WITH_TIMERS = 2;

  /// An index that no step of a schedule has.
  private static final int NO_INDEX = -1;

  /// The coverage hash for a violation that no step has caused.
  private static final long NO_FEATURE = 0;

  /// The number of events after which a [StallSearch] gets half of the work. Ordinary walks find
  /// shallow bugs sooner.
  private static final int SHALLOW_EVENTS = 20_000;

  private final Subject subject;
  private final CampaignSettings settings;
  private final Strategy strategy;

  private final boolean measuresCoverage;

  private final SplittableRandom random;
  private final Scheduler scheduler;

  /// The enabled steps that the scheduler must not pick, because they fail or change nothing.
  private final BitSet barred = new BitSet();

  /// The number of occurrences of each violation, by a hash of its name and its coverage.
  private final Map<Long, Long> occurrences = new HashMap<>();

  /// The steps of the current walk.
  private SchedulePrefix prefix = SchedulePrefix.START;

  /// The maximum number of steps that this thread may take in the whole campaign.
  private final long quota;

  final Corpus corpus;

  // The results of the current round, which the campaign collects and clears.
  final List<Corpus.Entry> novel = new ArrayList<>();
  final List<RawViolation> violations = Collections.synchronizedList(new ArrayList<>());

  // The statistics of all rounds so far.
  final Set<String> actions = new HashSet<>();
  SchedulePrefix longest = SchedulePrefix.START;
  long events;
  long walks;

  /// Whether a walk has run out of steps rather than into a limit, or no limit would let it end.
  boolean hasEnded;

  /// The part of `events` that calm phases have taken.
  private long calmEvents;

  /// The search for deep bugs. Null until a guided walk has shown a system of several nodes.
  private @Nullable StallSearch stallSearch;

  /// The part of `events` that `stallSearch` has taken.
  private long stallEvents;

  /// The cost of `stallSearch`: its events, and half an event for each step that it has reused.
  private long stallWork;

  /// The maximum length of the current walk.
  private int maxLength;

  Fuzzer(Subject subject, CampaignSettings settings, long quota, SplittableRandom random) {
    this.subject = subject;
    this.settings = settings;
    this.quota = quota;
    // A guided search resumes saved states. Without them, it replays their steps.
    this.strategy =
        settings.strategy() == Strategy.GUIDED && subject.save() == null
            ? Strategy.REPLAY
            : settings.strategy();
    this.random = random;
    this.scheduler = new Scheduler(random, subject, strategy, settings.steps());
    this.measuresCoverage = strategy == Strategy.GUIDED || strategy == Strategy.REPLAY;
    this.corpus = new Corpus(random);
  }

  /// Runs random walks for one round. The round ends once it has taken at least `minSteps` steps,
  /// once this thread has used up its quota, or when `isTimeUp` reports that time is up.
  void round(int minSteps, BooleanSupplier isTimeUp) {
    long until = Math.min(quota, events + minSteps);
    while (events < until && !isTimeUp.getAsBoolean()) {
      try {
        walk();
      } catch (InvalidProtocolException e) {
        throw e.after(Subject.written(prefix.toString()));
      } finally {
        var before = subject.violated();
        subject.end();
        recordViolations(before, NO_FEATURE);
      }
    }
  }

  private void walk() {
    walks++;
    maxLength = settings.steps();
    if (stallSearch != null && stallSearch.applies() && isStallSearchDue()) {
      stallWalk(stallSearch);
    } else {
      scheduledWalk();
    }
  }

  /// Whether the stall search has done less work than the other walks beyond the shallow ones.
  private boolean isStallSearchDue() {
    long scheduledEvents = events - stallEvents;
    return stallWork < scheduledEvents - SHALLOW_EVENTS;
  }

  private void stallWalk(StallSearch search) {
    long before = events;
    int reused = search.walk();
    stallWork += Math.max(1, events - before + reused / 2);
    stallEvents += events - before;
  }

  /// Takes a walk whose steps the scheduler picks.
  private void scheduledWalk() {
    scheduler.begin();
    if (measuresCoverage && subject.hasTimers()) {
      long grown = maxLength * Math.min(walks, GROWTH_WALKS) / GROWTH_WALKS;
      maxLength = (int) Math.min(maxLength, Math.max(MIN_STEPS, grown));
    }
    goToStart();
    if (subject.calm() != Subject.NO_STEP && isCalmDue()) {
      maxLength = scheduler.calmAfter(prefix.length, maxLength);
    }
    while (tryWaiting() || (canContinue() && tryNextStep())) {
      if (prefix.length > longest.length) {
        longest = prefix;
      }
    }
    if (!hasEnded) {
      boolean ranOutOfSteps = subject.steps() == 0 || canContinue(); // any steps left are barred
      hasEnded = ranOutOfSteps || WalkSummary.hasPeriodicTimer(subject, prefix.schedule());
    }
    var unused = scheduler.end(subject);
    endInCalm();
    if (stallSearch == null && strategy == Strategy.GUIDED && subject.nodes().size() > 1) {
      stallSearch = new StallSearch(this, subject, settings.threads(), random);
    }
  }

  /// Goes to the state from which a walk sets out: the initial state, or one from the corpus.
  private void goToStart() {
    if (!measuresCoverage || corpus.size() == 0 || drawsFreshStart()) {
      reset();
      int seeding = subject.seeding(random);
      if (seeding != Subject.NO_STEP && events < quota) {
        take(seeding);
      }
    } else if (strategy == Strategy.GUIDED) {
      resume(corpus.draw());
    } else {
      mutate(corpus.draw().prefix.schedule());
    }
  }

  private boolean drawsFreshStart() {
    return random.nextInt(subject.hasTimers() ? FRESH_ODDS_WITH_TIMERS : FRESH_ODDS) == 0;
  }

  /// Adds the statistics of walks that another JVM has taken.
  void addStatistics(RemoteBatch.Result result) {
    events += result.events();
    walks += result.walks();
    hasEnded |= result.hasEnded();
    actions.addAll(result.actions());
  }

  /// Frees the saved states.
  void clear() {
    corpus.clear();
    stallSearch = null;
  }

  /// Returns the current state, for [#resume].
  Corpus.Entry position() {
    return Corpus.Entry.withoutCoverage(prefix, subject.save());
  }

  /// Lets time pass if the subject chooses to, which may enable a step, and returns whether it did.
  private boolean tryWaiting() {
    if (events >= quota || prefix.length >= maxLength) {
      return false;
    }
    int step = subject.waiting(random, scheduler.isShort());
    if (step == Subject.NO_STEP) {
      return false;
    }
    take(step);
    return true;
  }

  /// Runs the calm phase, if there is one, unless such phases have had their share of the events.
  private void endInCalm() {
    int calm = subject.calm();
    // The phase after a finished walk is not counted, or short walks would use up the whole share.
    boolean isFree = subject.steps() == 0;
    if (calm != Subject.NO_STEP && (isCalmDue() || isFree)) {
      take(calm);
      calmEvents += isFree ? 0 : subject.work();
    }
  }

  private boolean isCalmDue() {
    return calmEvents * CALM_SHARE <= events;
  }

  /// Whether a step is enabled, and the limits allow it.
  boolean canContinue() {
    return events < quota
        && prefix.length < maxLength
        && subject.steps() > 0
        && !Watchdog.isOverdue();
  }

  private void reset() {
    prefix = SchedulePrefix.START;
    Watchdog.at(prefix);
    subject.reset();
    recordViolations(List.of(), NO_FEATURE);
    if (subject.steps() == 0) {
      events++; // a simulation that no longer starts must not keep the campaign from ending
    }
  }

  /// Puts the system under test into the state of a corpus entry. Restores the entry's snapshot if
  /// it is still valid, and otherwise replays the entry's steps. Replayed steps do not count
  /// towards the step limit, so that a run does not depend on which snapshots fit in the heap.
  void resume(Corpus.Entry entry) {
    prefix = entry.prefix;
    Watchdog.at(prefix);
    if (entry.state != null && subject.restore(entry.state)) {
      return;
    }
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

  /// Replays a schedule. Unless the system has timers, half of the replays omit one step and insert
  /// another.
  private void mutate(List<String> schedule) {
    reset();
    boolean changed = !subject.hasTimers() && random.nextBoolean();
    int omitted = changed ? random.nextInt(schedule.size()) : NO_INDEX;
    int inserted = changed ? random.nextInt(schedule.size()) : NO_INDEX;
    for (int i = 0; i < schedule.size() && canContinue(); i++) {
      if (i == inserted) {
        tryNextStep();
      }
      int step = i == omitted ? Subject.NO_STEP : subject.find(schedule.get(i));
      if (step != Subject.NO_STEP && canContinue()) {
        take(step);
      }
    }
  }

  /// Takes one step, and returns false if no usable step is left.
  ///
  /// With the `GUIDED` strategy, two kinds of step are undone and replaced by another. One is a
  /// step that fails fatally, because early failures would hide later ones. The other is a step
  /// that changes nothing, because the scheduler would pick it forever.
  private boolean tryNextStep() {
    var before = strategy == Strategy.GUIDED ? subject.save() : null;
    barred.clear();
    for (int step = 0; step < subject.steps() && prefix.length > 0; step++) {
      if (subject.stutters(step)) {
        barred.set(step);
      }
    }
    while (events < quota) {
      int step =
          strategy == Strategy.UNIFORM
              ? random.nextInt(subject.steps())
              : scheduler.pick(subject, barred);
      if (step == Subject.NO_STEP) {
        break;
      }
      take(step);
      if (before == null) { // only a guided walk undoes steps
        return true;
      }
      boolean isUsable = !subject.hasFailed() && !before.equals(subject.save());
      if (isUsable) {
        return true;
      }
      subject.restore(before);
      prefix = prefix.before;
      barred.set(step);
    }
    return false;
  }

  /// Takes a step, and records its violations and its coverage.
  void take(int step) {
    var choice = subject.choice(step);
    var before = subject.violated();
    prefix = new SchedulePrefix(prefix, choice.name());
    Watchdog.at(prefix);
    subject.take(step);
    events += subject.work();
    actions.add(choice.action());
    if (!measuresCoverage && subject.violated().isEmpty()) {
      return;
    }
    long feature = Corpus.feature(subject, choice, Corpus.Measure.OUTLINE);
    recordViolations(before, feature);
    if (measuresCoverage && subject.steps() > 0) {
      remember(feature);
      remember(Corpus.feature(subject, choice, Corpus.Measure.DETAIL));
    }
  }

  /// Records the current violations that are not among those `before`.
  private void recordViolations(List<String> before, long feature) {
    for (var name : subject.violated()) {
      if (!before.contains(name) && countOccurrence(name, feature)) {
        // An estimate of the events of all threads, which advance at about the same pace.
        long total = Math.min(settings.events(), events * settings.threads());
        violations.add(new RawViolation(name, prefix.schedule(), total, subject.exception(name)));
      }
    }
  }

  /// Adds the current state to the corpus if its coverage is new.
  private void remember(long feature) {
    if (!corpus.has(feature)) {
      var entry = new Corpus.Entry(feature, prefix, subject.save());
      corpus.add(entry);
      novel.add(entry);
    } else if (subject.hasTimers()) {
      corpus.visit(feature, prefix);
    }
  }

  /// Counts an occurrence of a violation, and returns whether to report it. Of the occurrences with
  /// the same name and coverage hash (`feature`), the 1st, 2nd, 4th, 8th and so on are reported.
  /// The first alone is not enough, because later occurrences may have a different cause.
  private boolean countOccurrence(String name, long feature) {
    long count = occurrences.merge(HashMixer.mix(feature, name.hashCode()), 1L, Long::sum);
    return Long.bitCount(count) == 1;
  }
}
