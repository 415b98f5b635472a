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
import java.util.stream.Stream;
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

  /// One in this many walks of [Strategy#REPLAY] starts afresh, rather than from the corpus.
  private static final int FRESH_ODDS = 4;

  private static final int FRESH_ODDS_WITH_TIMERS = 2;

  /// An index that no step of a schedule has.
  private static final int NO_INDEX = -1;

  /// The coverage hash for a violation that no step has caused.
  private static final long NO_FEATURE = 0;

  /// The work of a step that is found without listing the others; any other step counts as 1. Such
  /// a step is several times cheaper. This is less still, so that most of the time goes to the
  /// [HoldSearch] where its steps are cheap.
  private static final double LAZY_STEP_WORK = 1 / 48.0;

  /// The most steps that a round requires of a [slow][Subject#isSlow] subject.
  private static final int SLOW_ROUND_STEPS = 2_000;

  private static final List<WalkKind> KINDS = List.of(WalkKind.values());

  private final Subject subject;
  private final CampaignSettings settings;
  private final Strategy strategy;

  /// The work of each [WalkKind], if the strategy is [Strategy#GUIDED].
  private final Shares shares;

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

  /// The steps after which a walk has shown a mistake in the protocol, or null.
  volatile @Nullable List<String> failedWalk;

  // The statistics of all rounds so far.
  final Set<String> actions = new HashSet<>();
  SchedulePrefix longest = SchedulePrefix.START;
  long events;
  long walks;

  /// See [WalkCount].
  long walksCutOff;

  /// Whether the last scheduled walk has run out of steps, so that the next one probably will.
  private boolean lastWalkRanOut;

  /// The part of `events` that calm phases have taken.
  private long calmEvents;

  /// Null unless the walks are guided, and the system has several nodes.
  private @Nullable HoldSearch holdSearch;

  /// Null unless the walks are guided, and the system can take them itself.
  private @Nullable OwnWalks ownWalks;

  /// Whether the current walk adds its novel states to the corpus.
  private boolean measuresCoverage;

  /// The violations of the current state that have been recorded.
  private List<String> recorded = List.of();

  /// Whether walks are taken by [#sample].
  private boolean isSampling;

  /// Whether a sample has reached a violation, so that the subject must stay where it is.
  private boolean isStopped;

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
    this.scheduler = new Scheduler(random, subject, settings.steps());
    boolean isGuided = strategy == Strategy.GUIDED;
    this.shares = isGuided ? WalkKind.shares(random) : new Shares();
    var view = isGuided ? subject.view() : null;
    if (view != null && view.nodes() > 1) {
      holdSearch = new HoldSearch(this, subject, view, settings.threads(), random);
    }
    var system = isGuided ? subject.ownWalks() : null;
    if (system != null) {
      var series = system.walks(random.nextLong(), settings.steps());
      ownWalks = new OwnWalks(this, subject, series, quota);
    }
    this.corpus = new Corpus(random);
  }

  /// Runs random walks for one round. The round ends once it has taken at least `minSteps` steps,
  /// once this thread has used up its quota, or when `isTimeUp` reports that time is up. The round
  /// of a slow subject is shorter, and also ends with a violation, so that the user sees it soon.
  void round(int minSteps, BooleanSupplier isTimeUp) {
    boolean isSlow = subject.isSlow();
    long until =
        Math.min(quota, events + (isSlow ? Math.min(minSteps, SLOW_ROUND_STEPS) : minSteps));
    int earlier = violations.size();
    while (events < until && !isTimeUp.getAsBoolean() && !(isSlow && violations.size() > earlier)) {
      try {
        if (ownWalks != null && ownWalks.due() > 0) {
          measuresCoverage = false;
          ownWalks.advance((int) Math.min(ownWalks.due(), until - events));
        } else {
          walk();
        }
      } finally {
        subject.end();
        recordViolations(NO_FEATURE);
      }
    }
  }

  /// Takes one walk for [Samples], and returns the steps to the subject's state.
  SchedulePrefix sample() {
    isSampling = true;
    isStopped = false;
    recorded = subject.violated(); // of the last sample, or of a replay since then
    do {
      walk();
    } while (subject.isAbandoned());
    novel.clear();
    return prefix;
  }

  /// See [Scheduler#isShort].
  boolean isShort() {
    return scheduler.isShort();
  }

  private void walk() {
    walks++;
    maxLength = settings.steps();
    if (strategy == Strategy.GUIDED) {
      nameStepsOnError(this::guidedWalk);
    } else {
      measuresCoverage = strategy == Strategy.REPLAY;
      nameStepsOnError(() -> scheduledWalk(strategy, /* fromCorpus= */ measuresCoverage));
    }
  }

  /// Runs a walk, and adds its steps so far to the report of a mistake in the protocol.
  void nameStepsOnError(Runnable walk) {
    try {
      walk.run();
    } catch (InvalidProtocolException e) {
      failedWalk = prefix.schedule();
      throw e.after(Subject.written(prefix.toString()));
    }
  }

  /// Takes a walk of the kind that is furthest behind its share of the work.
  private void guidedWalk() {
    var search = holdSearch;
    var kind = KINDS.get(shares.next(it -> applies(KINDS.get(it))));
    long before = events;
    double stepWork = 1;
    measuresCoverage = kind == WalkKind.PRIORITIES || kind == WalkKind.NOVEL;
    if (kind == WalkKind.HOLDS && search != null) {
      stepWork = search.isLazy() ? LAZY_STEP_WORK : 1;
      search.walk();
      if (isSampling) { // a user's property may expect a schedule to go on while it can
        scheduler.begin(kind.scheduling(random));
        finishWalk();
      } else {
        countIfCutOff();
      }
    } else {
      scheduledWalk(kind.scheduling(random), /* fromCorpus= */ kind == WalkKind.NOVEL);
    }
    shares.charge(KINDS.indexOf(kind), Math.max(1, events - before) * stepWork);
  }

  /// Whether a kind of walk may come next. The first is a plain walk, as it may be the only one.
  private boolean applies(WalkKind kind) {
    return switch (kind) {
      case PRIORITIES, NOVEL -> true;
      case UNIFORM -> ownWalks == null || !ownWalks.isUseful();
      case PARTITIONS, SLOW_NODES -> holdSearch != null;
      case HOLDS -> holdSearch != null && holdSearch.applies() && walks > 1;
    };
  }

  /// Takes a walk whose steps the scheduler picks.
  private void scheduledWalk(Strategy scheduling, boolean fromCorpus) {
    scheduler.begin(scheduling);
    if (measuresCoverage && subject.hasTimers() && !isSampling) {
      long grown = maxLength * Math.min(walks, GROWTH_WALKS) / GROWTH_WALKS;
      maxLength = (int) Math.min(maxLength, Math.max(MIN_STEPS, grown));
    }
    goToStart(fromCorpus);
    if (subject.calm() != Subject.NO_STEP && isCalmDue()) {
      maxLength = scheduler.calmAfter(prefix.length, maxLength);
    }
    finishWalk();
  }

  /// Takes the scheduler's steps from the current state until the walk ends.
  private void finishWalk() {
    while (tryWaiting() || (canContinue() && tryNextStep())) {
      if (prefix.length > longest.length) {
        longest = prefix;
      }
    }
    countIfCutOff();
    lastWalkRanOut = subject.steps() == 0;
    scheduler.end(subject);
    endInCalm();
  }

  private void countIfCutOff() {
    if (prefix.length >= settings.steps() && !isStopped && subject.steps() > 0) {
      walksCutOff++;
    }
  }

  /// Goes to the state from which a walk sets out: the initial state, or one from the corpus.
  private void goToStart(boolean fromCorpus) {
    if (!fromCorpus || corpus.size() == 0 || (strategy == Strategy.REPLAY && drawsFreshStart())) {
      reset();
      takeIfPossible(subject.seeding(random));
      subject.opening(random, lastWalkRanOut).forEach(name -> takeIfPossible(subject.find(name)));
    } else if (strategy == Strategy.GUIDED) {
      resume(corpus.draw());
    } else {
      mutate(corpus.draw().prefix.schedule());
    }
  }

  private void takeIfPossible(int step) {
    if (step != Subject.NO_STEP
        && !subject.isAvoided(step)
        && events < quota
        && !isAtMaxLength()
        && !isStopped) {
      take(step);
    }
  }

  private boolean drawsFreshStart() {
    return random.nextInt(subject.hasTimers() ? FRESH_ODDS_WITH_TIMERS : FRESH_ODDS) == 0;
  }

  /// Adds the statistics of walks that another JVM has taken.
  void addStatistics(RemoteBatch.Result result) {
    events += result.events();
    walks += result.walks();
    walksCutOff += result.walksCutOff();
    actions.addAll(result.actions());
  }

  /// Returns the longest walk. Unlike [#longest], it may be one of the system's own, which has to
  /// be replayed.
  List<String> longestOfAll() {
    List<String> own = ownWalks == null ? List.of() : ownWalks.longest();
    return own.size() > longest.length ? own : longest.schedule();
  }

  Stream<UnrepeatedViolation> unrepeated() {
    return ownWalks == null ? Stream.empty() : ownWalks.unrepeated.values().stream();
  }

  /// Frees the saved states.
  void clear() {
    corpus.clear();
    holdSearch = null;
  }

  /// Returns the current state, for [#resume].
  Corpus.Entry position() {
    return Corpus.Entry.withoutCoverage(prefix, subject.save());
  }

  /// Lets time pass if the subject chooses to, which may enable a step, and returns whether it did.
  private boolean tryWaiting() {
    if (events >= quota || isAtMaxLength() || isStopped) {
      return false;
    }
    int step = subject.waiting(random, lastWalkRanOut);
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
    if (calm != Subject.NO_STEP && (isCalmDue() || isFree) && !isStopped) {
      take(calm);
      calmEvents += isFree ? 0 : subject.work();
    }
  }

  private boolean isCalmDue() {
    return isSampling || calmEvents * CALM_SHARE <= events;
  }

  /// Whether a step is enabled, and the limits allow it.
  private boolean canContinue() {
    return canTake() && subject.steps() > 0 && (ownWalks == null || !ownWalks.isOverdue());
  }

  /// Whether the limits allow another step.
  boolean canTake() {
    return events < quota && !isAtMaxLength() && !isStopped && !Watchdog.isOverdue();
  }

  boolean isAtMaxLength() {
    return prefix.length >= maxLength;
  }

  void reset() {
    prefix = SchedulePrefix.START;
    Watchdog.at(prefix);
    subject.reset();
    recorded = List.of();
    recordViolations(NO_FEATURE);
    if (subject.steps() == 0) {
      events++; // a simulation that no longer starts must not keep the campaign from ending
    }
  }

  /// Puts the system under test into the state of a corpus entry. Restores the entry's snapshot if
  /// it is still valid, and otherwise replays the entry's steps. Replayed steps do not count
  /// towards the step limit, so that a run does not depend on which snapshots fit in the heap.
  void resume(Corpus.Entry entry) {
    recordViolations(NO_FEATURE); // listing the steps may have shown an exception
    if (!isStopped) {
      restore(entry);
      recorded = subject.violated();
      isStopped = isSampling && !recorded.isEmpty();
    }
  }

  private void restore(Corpus.Entry entry) {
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
      if (step != Subject.NO_STEP && !subject.isAvoided(step) && canContinue()) {
        take(step);
      }
    }
  }

  /// Takes one step, and returns false if no usable step is left.
  ///
  /// In guided walks and samples, two kinds of step are undone and replaced by another. One is a
  /// step that fails fatally, because early failures would hide later ones. The other is a step
  /// that changes nothing, because the scheduler would pick it forever.
  private boolean tryNextStep() {
    var before = strategy == Strategy.GUIDED || isSampling ? subject.save() : null;
    barred.clear();
    if (ownWalks != null) {
      ownWalks.noteListed(subject.steps());
    }
    boolean avoidsStutters = prefix.length > 0 && strategy != Strategy.UNIFORM;
    for (int step = 0; step < subject.steps(); step++) {
      if (subject.isAvoided(step) || (avoidsStutters && subject.stutters(step))) {
        barred.set(step);
      }
    }
    while (events < quota) {
      int step = scheduler.pick(subject, barred);
      if (step == Subject.NO_STEP) {
        break;
      }
      boolean changes = takeFrom(before, step);
      if (before == null || isStopped || (changes && !subject.hasFailed())) {
        return true;
      }
      subject.restore(before);
      prefix = prefix.before;
      recorded = subject.violated();
      barred.set(step);
    }
    return false;
  }

  /// Takes a step, and records its violations and its coverage.
  void take(int step) {
    var unused = takeFrom(/* before= */ null, step);
  }

  /// Like [#take], but returns false, and records no coverage, if the step leads back to `before`.
  private boolean takeFrom(@Nullable Object before, int step) {
    var choice = subject.choice(step);
    prefix = new SchedulePrefix(prefix, choice.name());
    Watchdog.at(prefix);
    subject.take(step);
    events += subject.work();
    actions.add(choice.action());
    boolean needsFeature = measuresCoverage || !subject.violated().isEmpty();
    long feature =
        needsFeature ? Corpus.feature(subject, choice, Corpus.Measure.OUTLINE) : NO_FEATURE;
    recordViolations(feature);
    boolean changes = before == null || !before.equals(subject.save());
    if (measuresCoverage && changes && !isStopped && subject.steps() > 0) {
      remember(feature);
      remember(Corpus.feature(subject, choice, Corpus.Measure.DETAIL));
    }
    return changes;
  }

  /// Records the current violations that are new.
  private void recordViolations(long feature) {
    var before = recorded;
    recorded = subject.violated();
    for (var name : recorded) {
      if (before.contains(name)) {
        continue;
      }
      isStopped = isSampling;
      if (!isSampling && countOccurrence(name, feature)) {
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
