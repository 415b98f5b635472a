package tern.engine.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.Shrinker;
import tern.engine.shrink.ShrunkViolation;
import tern.engine.shrink.Triage;
import tern.engine.system.Subject;
import tern.engine.text.Warning;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;

/// A fuzzing run. It executes random walks in rounds of a fixed number of steps. Threads exchange
/// the states that gave new coverage only between rounds and in a fixed order, so the result does
/// not depend on thread timing.
public final class Campaign {
  /// The steps of each thread in the first round. The number doubles up to [Fuzzer#ROUND_STEPS].
  private static final int FIRST_ROUND_STEPS = 250;

  private static final int RESERVE_BYTES = 4 << 20;

  /// The number of stored steps that are replayed before the first walk. The rest of a larger
  /// corpus is replayed between the rounds, so that a long campaign resumes quickly.
  private static final int FIRST_REPLAY_STEPS = 100_000;

  private final Subject subject;
  private final CampaignSettings settings;
  private final List<Fuzzer> fuzzers = new ArrayList<>();
  private final @Nullable CorpusDirectory directory;
  private final CorpusReplay replay;

  /// The rounds in other JVMs, or null if this JVM takes the walks.
  private final @Nullable RemoteRounds remote;

  private final Watchdog watchdog;

  /// Whether a call of the protocol has not returned.
  private boolean hangs;

  private final List<String> notes = new ArrayList<>();

  /// The violations that have been passed to the callback of [#run], until it returns.
  private final List<RawViolation> pending = Collections.synchronizedList(new ArrayList<>());

  /// Memory that is released when the heap is full, so that violations can still be reported.
  private final List<byte[]> reserve = new ArrayList<>(List.of(new byte[RESERVE_BYTES]));

  private boolean ranOutOfMemory;

  /// Null until the campaign runs.
  private volatile @Nullable InitialStates initialStates;

  /// The total number of steps taken, as of the end of the last round that found new coverage.
  private long eventsAtLastNovelty;

  /// Creates a fuzzing campaign. Call [#run] to start it.
  ///
  /// @param directory the corpus on disk, from which the campaign loads earlier results and to
  ///   which it saves the states that give new coverage; null for none
  public Campaign(Subject subject, CampaignSettings settings, @Nullable CorpusDirectory directory) {
    this(subject, settings, directory, /* workers= */ null);
  }

  /// Creates a campaign that leaves the walks to `workers`, unless that is null. Each of the
  /// settings' threads is then a batch in every round.
  public Campaign(
      Subject subject,
      CampaignSettings settings,
      @Nullable CorpusDirectory directory,
      RemoteBatch.@Nullable Workers workers) {
    this.remote = workers == null ? null : new RemoteRounds(workers, subject, settings);
    this.subject = subject;
    this.settings = settings;
    this.watchdog = new Watchdog(settings.time());
    this.directory = directory;
    // Each thread's generator is split off, rather than seeded with seed + i, so that runs with
    // neighbouring seeds share no walks.
    var random = new SplittableRandom(settings.seed());
    // With remote workers, a single fuzzer only collects their results.
    int localThreads = workers == null ? settings.threads() : 1;
    for (int thread = 0; thread < localThreads; thread++) {
      long quota = settings.shareOf(settings.events(), thread);
      fuzzers.add(new Fuzzer(subject.fork(), settings, quota, random.split()));
    }
    this.replay = new CorpusReplay(subject, fuzzers.getFirst().stepper.corpus, this::share);
  }

  /// Shows each step of this JVM's walks to an observer, unless that is null.
  public void setObserver(@Nullable WalkObserver observer) {
    fuzzers.forEach(it -> it.stepper.setObserver(observer));
  }

  /// Fuzzes until the limit on events or on time is reached. If memory runs out or a call hangs,
  /// `onViolations` receives the violations of the unfinished round before the error is rethrown.
  ///
  /// @param onViolations receives the violations of each round, and returns true to stop early.
  ///   Before any walk, it receives the violations that the stored corpus reproduces.
  public void run(Predicate<List<RawViolation>> onViolations) {
    try {
      fuzz(onViolations);
      subject.requireUnchanged();
    } catch (OutOfMemoryError e) {
      reserve.clear();
      fuzzers.forEach(Fuzzer::clear);
      replay.clear();
      subject.tidy();
      ranOutOfMemory = true;
      var _ = reportViolations(onViolations);
      throw e;
    } catch (HangException e) {
      hangs = true;
      var _ = reportViolations(onViolations);
      throw e;
    } finally {
      if (!hangs) {
        subject.end();
      }
      if (directory != null) {
        directory.flush();
      }
    }
  }

  private void fuzz(Predicate<List<RawViolation>> onViolations) {
    watchdog.run(subject::reset);
    boolean hasNoSteps = hasNothingToDo();
    watchdog.run(() -> endWalk(/* taken= */ List.of())); // checks the initial state
    var isTimeUp = settings.clock();
    long begin = System.nanoTime();
    boolean isStopped = checkInitialStates(onViolations);
    if (directory != null) {
      load(directory);
      replayMore(FIRST_REPLAY_STEPS, isTimeUp);
    }
    boolean done = isStopped || reportViolations(onViolations) || hasNoSteps;
    for (int roundSteps = FIRST_ROUND_STEPS;
        !done;
        roundSteps = Math.min(2 * roundSteps, Fuzzer.ROUND_STEPS)) {
      subject.tidy();
      if (remote == null) {
        runLocalRound(roundSteps, isTimeUp);
      } else {
        remote.run(fuzzers.getFirst(), begin);
      }
      shareNovelStates();
      boolean reachedEventLimit = events() >= settings.events();
      if (!reachedEventLimit) {
        replayMore(remote == null ? Fuzzer.ROUND_STEPS : remote.batchSteps(), isTimeUp);
      }
      done = reportViolations(onViolations) || reachedEventLimit || isTimeUp.getAsBoolean();
    }
    if (!replay.isDone()) {
      notes.addAll(replay.notes());
    }
  }

  /// Checks the initial states for at most half of the time limit, and reports each new violation
  /// at once. Returns whether `onViolations` has stopped the run.
  private boolean checkInitialStates(Predicate<List<RawViolation>> onViolations) {
    var isOver = CampaignSettings.clock(settings.time().dividedBy(2));
    var starts = watchdog.call(() -> new InitialStates(subject, this::endWalk));
    initialStates = starts;
    while (!starts.areChecked() && watchdog.call(() -> starts.checkUntil(isOver))) {
      if (reportViolations(onViolations)) {
        return true;
      }
    }
    return false;
  }

  /// Returns a warning if the run has left initial states unchecked.
  public Optional<Warning> warning() {
    return Optional.ofNullable(initialStates).flatMap(InitialStates::warning);
  }

  /// Whether the subject, in its initial state, has no step of any kind.
  private boolean hasNothingToDo() {
    return subject.steps() == 0 && !subject.startsWithUnlistedStep();
  }

  private void runLocalRound(int steps, BooleanSupplier isTimeUp) {
    var rounds = fuzzers.stream().<Runnable>map(it -> () -> it.round(steps, isTimeUp)).toList();
    if (rounds.size() == 1) {
      watchdog.run(rounds.getFirst());
    } else {
      watchdog.runAll(rounds);
    }
  }

  /// Replays the stored violations, and queues the stored entries.
  private void load(CorpusDirectory from) {
    notes.addAll(from.notes);
    for (var file : from.files()) {
      var contents = CorpusFile.read(file);
      contents.problem().ifPresent(notes::add);
      for (var schedule : contents.violations()) {
        watchdog.run(() -> {
          Watchdog.at(schedule);
          endWalk(Shrinker.followStored(subject, schedule));
        });
      }
      // An entry beyond the length of a walk would keep its coverage from states within reach.
      replay.add(
          contents.entries().stream().filter(it -> it.prefix.length <= settings.steps()).toList());
    }
  }

  private void replayMore(int steps, BooleanSupplier isTimeUp) {
    if (replay.isDone()) {
      return;
    }
    watchdog.run(() -> replay.advance(steps, isTimeUp));
    var violations = fuzzers.getFirst().violations;
    var known = violations.stream().map(RawViolation::name).toList();
    replay.takeNewViolations().stream()
        .filter(it -> !known.contains(it.name()))
        .forEach(violations::add);
    if (replay.isDone()) {
      notes.addAll(replay.notes());
    }
  }

  /// Ends the subject's walk, which has taken the steps `taken`, and records its violations.
  private void endWalk(List<String> taken) {
    subject.end();
    for (var name : subject.violated()) {
      fuzzers.getFirst().violations.add(RawViolation.beforeWalks(name, taken, subject));
    }
  }

  /// Returns a sentence for each part of the stored corpus that the campaign could not use. For a
  /// large corpus, the list grows until the run ends.
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /// Returns the facts on which the warnings about the walks so far depend.
  public WalkSummary summary() {
    var longest =
        Collections.max(fuzzers, Comparator.comparingInt(it -> it.longest().length)).longest();
    return new WalkSummary(events() > 0, longest.schedule(), actions(), remote != null);
  }

  /// Returns the violations that walks have met, but that their replays have not shown.
  public List<UnrepeatedViolation> unrepeated() {
    var names = new HashSet<String>();
    return fuzzers.stream().flatMap(Fuzzer::unrepeated).filter(it -> names.add(it.name())).toList();
  }

  /// Returns the steps after which a walk has shown the mistake that [#run] has thrown, if any.
  public Optional<List<String>> failedWalk() {
    return Optional.ofNullable(initialStates)
        .flatMap(InitialStates::failedWalk)
        .or(() -> fuzzers.stream().flatMap(it -> Stream.ofNullable(it.failedWalk())).findFirst());
  }

  /// Returns the violations at the end of a walk, and one step further.
  public List<RawViolation> violationsAround(List<String> walk) {
    var found = new ArrayList<RawViolation>();
    Consumer<List<String>> collect =
        steps ->
            subject
                .violated()
                .forEach(
                    it -> found.add(new RawViolation(it, steps, events(), subject.exception(it))));
    collect.accept(Shrinker.followStored(subject, walk));
    var end = Objects.requireNonNull(subject.save());
    for (int step = 0; subject.restore(end) && step < subject.steps(); step++) {
      var longer = Stream.concat(walk.stream(), Stream.of(subject.choice(step).name())).toList();
      subject.take(step);
      collect.accept(longer);
    }
    return found;
  }

  public CampaignStatistics statistics() {
    long walks = fuzzers.stream().mapToLong(it -> it.walkCount().walks()).sum();
    long cutOff = fuzzers.stream().mapToLong(it -> it.walkCount().cutOff()).sum();
    return new CampaignStatistics(
        events(),
        new WalkCount(walks, cutOff, settings.steps()),
        fuzzers.getFirst().stepper.corpus.size(),
        actions(),
        /* isSaturated= */ events() > 10 * Math.max(eventsAtLastNovelty, Fuzzer.ROUND_STEPS),
        /* isRemote= */ remote != null);
  }

  private Set<String> actions() {
    var actions = new HashSet<String>();
    fuzzers.forEach(it -> actions.addAll(it.stepper.actions()));
    return actions;
  }

  /// Fuzzes until a violation satisfies `wanted`, and returns it. Empty if a limit is reached
  /// first.
  public Optional<RawViolation> first(Predicate<RawViolation> wanted) {
    var found = new ArrayList<RawViolation>();
    run(violations -> {
      var match = violations.stream().filter(wanted).findFirst();
      match.ifPresent(found::add);
      return match.isPresent();
    });
    return found.stream().findFirst();
  }

  private void shareNovelStates() {
    for (var fuzzer : fuzzers) {
      if (!fuzzer.stepper.novel.isEmpty()) {
        eventsAtLastNovelty = events();
      }
      fuzzer.stepper.novel.forEach(this::share);
      if (directory != null) {
        directory.add(fuzzer.stepper.novel);
      }
      fuzzer.stepper.novel.clear();
    }
  }

  /// Passes the violations that have been collected to `onViolations`, and returns its answer.
  private boolean reportViolations(Predicate<List<RawViolation>> onViolations) {
    for (var fuzzer : fuzzers) {
      pending.addAll(fuzzer.violations);
      fuzzer.violations.clear();
    }
    pending.sort(Comparator.comparingLong(RawViolation::events));
    boolean done = onViolations.test(List.copyOf(pending));
    pending.clear();
    return done;
  }

  /// Adds an entry to the corpus of every thread.
  private void share(Corpus.Entry entry) {
    fuzzers.forEach(fuzzer -> fuzzer.stepper.corpus.add(entry));
  }

  /// Passes a violation to `triage`, and if it is new, saves it in the corpus directory and returns
  /// it. The schedule is shrunk unless the campaign [is broken][#isBroken].
  public Optional<ShrunkViolation> examine(RawViolation violation, Triage triage) {
    var found =
        isBroken() || !triage.mayBeNew(violation)
            ? triage.addUnshrunk(violation)
            : watchdog.call(() -> triage.add(violation));
    if (directory != null && found.isPresent()) {
      directory.keep(found.get().schedule());
    }
    return found;
  }

  /// Runs a job that calls the protocol, under the campaign's time limit.
  public <T> T watch(Supplier<T> job) {
    return watchdog.call(job);
  }

  /// Whether the heap has been full or a call hangs, so that the protocol should not be run again.
  public boolean isBroken() {
    return ranOutOfMemory || hangs;
  }

  /// Returns the violations that the callback of [#run] has not received yet, or is still handling.
  /// Thread-safe.
  public List<RawViolation> unfinished() {
    var all = new ArrayList<>(pending);
    fuzzers.forEach(it -> all.addAll(it.violations));
    return all;
  }

  /// Returns the number of steps taken by all threads.
  public long events() {
    return fuzzers.stream().mapToLong(Fuzzer::events).sum();
  }

  /// Returns the schedule of the longest walk.
  public List<String> longest() {
    return Collections.max(
        fuzzers.stream().map(Fuzzer::longestOfAll).toList(), Comparator.comparingInt(List::size));
  }
}
