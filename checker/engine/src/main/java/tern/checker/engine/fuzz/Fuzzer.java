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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;
import tern.checker.engine.guard.Watchdog;
import tern.checker.engine.reflect.Hashes;

/// Executes the random walks of one thread of a [Campaign].
final class Fuzzer {
  /// The inverse of the share of the events that calm phases may take.
  private static final int CALM_SHARE = 8;

  /// The number of walks over which the length of a timed system's walks grows to its maximum. Such
  /// walks never end by themselves, and short ones find shallow bugs sooner.
  private static final int GROWTH = 32;

  private static final int LEAST_STEPS = 20;

  /// The number of events after which a [StallSearch] gets half of the work. Ordinary walks find
  /// shallow bugs sooner.
  private static final int SHALLOW = 20_000;

  private final Subject subject;
  private final CampaignSettings plan;
  private final Strategy strategy;

  /// Whether the strategy measures coverage.
  private final boolean guided;

  private final SplittableRandom random;
  private final Scheduler scheduler;
  private final BitSet barred = new BitSet();
  private final Map<Long, Long> violations = new HashMap<>();
  private SchedulePrefix trail = SchedulePrefix.START;

  /// The maximum number of steps that this thread may take in the whole campaign.
  private final long share;

  final Corpus corpus;

  // The results of the current round, which the campaign collects and clears.
  final List<Corpus.Entry> novel = new ArrayList<>();
  final List<RawViolation> hits = Collections.synchronizedList(new ArrayList<>());

  final Set<String> actions = new HashSet<>();
  SchedulePrefix longest = SchedulePrefix.START;
  long events;
  long walks;

  /// Whether a walk has run out of steps rather than into a limit, or no limit would let it end.
  boolean hasEnded;

  /// The part of `events` that calm phases have taken.
  private long calmEvents;

  /// The search for deep bugs. Null until a guided walk has shown a system of several nodes.
  private @Nullable StallSearch stalls;

  /// The part of `events` that `stalls` has taken.
  private long stallEvents;

  /// The cost of `stalls`: its events, and half an event for each step that it has reused.
  private long stallWork;

  /// The maximum length of the current walk.
  private int limit;

  Fuzzer(Subject subject, CampaignSettings plan, long share, SplittableRandom random) {
    this.subject = subject;
    this.plan = plan;
    this.share = share;
    this.strategy =
        plan.strategy() == Strategy.GUIDED && subject.save() == null
            ? Strategy.REPLAY
            : plan.strategy();
    this.random = random;
    this.scheduler = new Scheduler(random, subject, strategy, plan.steps());
    this.guided = strategy == Strategy.GUIDED || strategy == Strategy.REPLAY;
    this.corpus = new Corpus(random);
  }

  /// Runs random walks for one round. The round ends once it has taken at least `more` steps, once
  /// this thread has used up its share of the campaign's steps, or when `late` reports that time is
  /// up.
  void round(int more, BooleanSupplier late) {
    long until = Math.min(share, events + more);
    while (events < until && !late.getAsBoolean()) {
      try {
        walk();
      } catch (InvalidProtocolException e) {
        throw e.after(Subject.written(trail.toString()));
      } finally {
        var before = subject.violated();
        subject.end();
        report(before, 0);
      }
    }
  }

  /// Whether a timer that has fired in this walk is set again.
  private boolean hasPeriodicTimer() {
    return IntStream.range(0, subject.steps())
        .mapToObj(subject::choice)
        .anyMatch(
            it -> it.kind() == Subject.Choice.Kind.TIMER && trail.schedule().contains(it.name()));
  }

  private void walk() {
    walks++;
    limit = plan.steps();
    if (stalls != null && stalls.applies() && stallWork < events - stallEvents - SHALLOW) {
      long before = events;
      int reused = stalls.walk();
      stallWork += Math.max(1, events - before + reused / 2);
      stallEvents += events - before;
      return;
    }
    scheduler.begin();
    if (guided && subject.hasTimers()) {
      limit =
          (int) Math.min(limit, Math.max(LEAST_STEPS, limit * Math.min(walks, GROWTH) / GROWTH));
    }
    if (!guided || corpus.size() == 0 || random.nextInt(subject.hasTimers() ? 2 : 4) == 0) {
      reset();
      int seeding = subject.seeding(random);
      if (seeding >= 0 && events < share) {
        take(seeding);
      }
    } else if (strategy == Strategy.GUIDED) {
      resume(corpus.draw());
    } else {
      mutate(corpus.draw().trail.schedule());
    }
    if (subject.calm() >= 0 && isCalmDue()) {
      limit = scheduler.calmAfter(trail.length, limit);
    }
    while (waits() || (goesOn() && step())) {
      longest = trail.length > longest.length ? trail : longest;
    }
    hasEnded = hasEnded || subject.steps() == 0 || goesOn() || hasPeriodicTimer();
    endInCalm();
    if (stalls == null && strategy == Strategy.GUIDED && subject.nodes().size() > 1) {
      stalls = new StallSearch(this, subject, plan.threads(), random);
    }
  }

  /// Frees the saved states.
  void clear() {
    corpus.clear();
    stalls = null;
  }

  /// Returns the current state, for [#resume].
  Corpus.Entry position() {
    return new Corpus.Entry(0, trail, subject.save());
  }

  /// Lets time pass if the subject chooses to, which may enable a step, and returns whether it did.
  private boolean waits() {
    int step = events < share && trail.length < limit ? subject.waiting(random) : -1;
    if (step >= 0) {
      take(step);
    }
    return step >= 0;
  }

  /// Runs the calm phase, if there is one, unless such phases have had their share of the events.
  private void endInCalm() {
    int calm = subject.calm();
    boolean isFree = subject.steps() == 0; // or short walks would leave no share for early phases
    if (calm >= 0 && (isCalmDue() || isFree)) {
      take(calm);
      calmEvents += isFree ? 0 : subject.work();
    }
  }

  private boolean isCalmDue() {
    return calmEvents * CALM_SHARE <= events;
  }

  /// Whether a step is enabled, and the limits allow it.
  boolean goesOn() {
    return events < share && trail.length < limit && subject.steps() > 0 && !Watchdog.isOverdue();
  }

  private void reset() {
    trail = SchedulePrefix.START;
    Watchdog.at(trail);
    subject.reset();
    report(List.of(), 0);
    if (subject.steps() == 0) {
      events++; // a simulation that no longer starts must not keep the campaign from ending
    }
  }

  /// Puts the system under test into the state of a corpus entry. Restores the entry's snapshot if
  /// it is still valid, and otherwise replays the entry's steps. Replayed steps do not count
  /// towards the step limit, so that a run does not depend on which snapshots fit in the heap.
  void resume(Corpus.Entry entry) {
    trail = entry.trail;
    Watchdog.at(trail);
    if (entry.state != null && subject.restore(entry.state)) {
      return;
    }
    subject.reset();
    for (var name : trail.schedule()) {
      int step = subject.find(name);
      if (step < 0) { // the protocol is not deterministic
        reset();
        return;
      }
      Watchdog.at(trail);
      subject.take(step);
    }
    entry.state = subject.save();
  }

  private void mutate(List<String> schedule) {
    reset();
    boolean changed = !subject.hasTimers() && random.nextBoolean();
    int out = changed ? random.nextInt(schedule.size()) : -1;
    int in = changed ? random.nextInt(schedule.size()) : -1;
    for (int i = 0; i < schedule.size() && goesOn(); i++) {
      if (i == in) {
        step();
      }
      int step = i == out ? -1 : subject.find(schedule.get(i));
      if (step >= 0 && goesOn()) {
        take(step);
      }
    }
  }

  /// Takes one step, and returns false if no usable step is left.
  ///
  /// With the `GUIDED` strategy, two kinds of step are undone and replaced by another. One is a
  /// step that fails fatally, because early failures would hide later ones. The other is a step
  /// that changes nothing, because the scheduler would pick it forever.
  private boolean step() {
    var before = strategy == Strategy.GUIDED ? subject.save() : null;
    barred.clear();
    for (int step = 0; step < subject.steps() && trail.length > 0; step++) {
      if (subject.stutters(step)) {
        barred.set(step);
      }
    }
    while (events < share) {
      int step =
          strategy == Strategy.UNIFORM
              ? random.nextInt(subject.steps())
              : scheduler.pick(subject, barred);
      if (step < 0) {
        break;
      }
      take(step);
      if (before == null || !(subject.hasFailed() || before.equals(subject.save()))) {
        return true;
      }
      subject.restore(before);
      trail = trail.before;
      barred.set(step);
    }
    return false;
  }

  /// Takes a step, and records its violations and its coverage.
  void take(int step) {
    var choice = subject.choice(step);
    var before = subject.violated();
    trail = new SchedulePrefix(trail, choice.name());
    Watchdog.at(trail);
    subject.take(step);
    events += subject.work();
    actions.add(choice.action());
    if (!guided && subject.violated().isEmpty()) {
      return;
    }
    long feature = Corpus.feature(subject, choice, 0);
    report(before, feature);
    if (guided && subject.steps() > 0) {
      remember(feature);
      remember(Corpus.feature(subject, choice, 1));
    }
  }

  /// Records the current violations that are not among those `before`.
  private void report(List<String> before, long feature) {
    for (var name : subject.violated()) {
      if (!before.contains(name) && isNotable(name, feature)) {
        long total = Math.min(plan.events(), events * plan.threads());
        hits.add(new RawViolation(name, trail.schedule(), total, subject.exception(name)));
      }
    }
  }

  private void remember(long feature) {
    if (!corpus.has(feature)) {
      var entry = new Corpus.Entry(feature, trail, subject.save());
      corpus.add(entry);
      novel.add(entry);
    } else if (subject.hasTimers()) {
      corpus.visit(feature, trail);
    }
  }

  /// Counts an occurrence of a violation, and returns whether to report it. Of the occurrences with
  /// the same name and coverage hash (`feature`), the 1st, 2nd, 4th, 8th and so on are reported.
  /// The first alone is not enough, because later occurrences may have a different cause.
  private boolean isNotable(String name, long feature) {
    return Long.bitCount(violations.merge(Hashes.mix(feature, name.hashCode()), 1L, Long::sum))
        == 1;
  }
}
