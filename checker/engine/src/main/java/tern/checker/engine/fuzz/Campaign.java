package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.guard.HangException;
import tern.checker.engine.guard.Watchdog;

/// A fuzzing run. It executes random walks in rounds of a fixed number of steps. Threads exchange
/// the states that gave new coverage only between rounds and in a fixed order, so the result does
/// not depend on thread timing.
public final class Campaign {
  private static final int FIRST_ROUND = 250;
  static final int ROUND = 8_000;
  private static final int RESERVE = 4 << 20;

  /// The number of stored steps that are replayed before the first walk. The rest of a larger
  /// corpus is replayed between the rounds, so that a long campaign resumes quickly.
  private static final int FIRST_REPLAY = 100_000;

  private final Subject subject;
  private final CampaignSettings plan;
  private final List<Fuzzer> fuzzers = new ArrayList<>();
  private final @Nullable CorpusDirectory directory;
  private final CorpusReplay replay;
  private final @Nullable RemoteRounds remote;

  private final Watchdog watchdog;

  /// Whether a call of the protocol has not returned.
  private boolean hangs;

  private final List<String> notes = new ArrayList<>();

  /// The violations that the caller of [#run] has not finished with.
  private final List<RawViolation> pending = Collections.synchronizedList(new ArrayList<>());

  /// Memory that is set aside for reporting violations. Null once the heap has been full.
  private byte @Nullable [] reserve = new byte[RESERVE];

  /// The total number of steps taken, as of the end of the last round that found new coverage.
  private long eventsAtLastNovelty;

  /// Creates a fuzzing campaign. Call [#run] to start it.
  ///
  /// @param directory the corpus on disk, from which the campaign loads earlier results and to
  ///   which it saves the states that give new coverage; null for none
  public Campaign(Subject subject, CampaignSettings plan, @Nullable CorpusDirectory directory) {
    this(subject, plan, directory, null);
  }

  /// Creates a campaign that leaves the walks to `workers`, unless that is null. Each of the plan's
  /// threads is then a batch in every round.
  public Campaign(
      Subject subject,
      CampaignSettings plan,
      @Nullable CorpusDirectory directory,
      RemoteBatch.@Nullable Workers workers) {
    this.remote = workers == null ? null : new RemoteRounds(workers, subject, plan);
    this.subject = subject;
    this.plan = plan;
    this.watchdog = new Watchdog(plan.time());
    this.directory = directory;
    // Each thread's generator is split off, rather than seeded with seed + i, so that runs with
    // neighbouring seeds share no walks.
    var random = new SplittableRandom(plan.seed());
    for (int thread = 0; thread < (workers == null ? plan.threads() : 1); thread++) {
      long share =
          plan.events() / plan.threads() + (thread < plan.events() % plan.threads() ? 1 : 0);
      fuzzers.add(new Fuzzer(subject.fork(), plan, share, random.split()));
    }
    this.replay = new CorpusReplay(subject, fuzzers.getFirst().corpus, this::share);
  }

  /// Fuzzes until the plan's event or time limit is reached. If memory runs out or a call hangs,
  /// `enough` receives the violations of the unfinished round before the error is rethrown.
  ///
  /// @param enough receives the violations of each round, and returns true to stop early. Its first
  ///   call comes before any walk, with the violations that the stored corpus reproduces.
  public void run(Predicate<List<RawViolation>> enough) {
    try {
      fuzz(enough);
      subject.requireUnchanged();
    } catch (OutOfMemoryError e) {
      reserve = null;
      fuzzers.forEach(Fuzzer::clear);
      replay.clear();
      subject.tidy();
      var unused = handOver(enough);
      throw e;
    } catch (HangException e) {
      hangs = true;
      var unused = handOver(enough);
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

  private void fuzz(Predicate<List<RawViolation>> enough) {
    watchdog.run(subject::reset);
    boolean varies = subject.seeding(new SplittableRandom(0)) >= 0;
    boolean stuck = subject.steps() == 0 && subject.calm() < 0 && !subject.canWait() && !varies;
    watchdog.run(() -> addHits(List.of()));
    var late = plan.clock();
    long begin = System.nanoTime();
    if (directory != null) {
      load(directory);
      replayMore(FIRST_REPLAY, late);
    }
    boolean done = handOver(enough) || stuck;
    for (int size = FIRST_ROUND; !done; size = Math.min(2 * size, ROUND)) {
      subject.tidy();
      int replayed = ROUND;
      if (remote == null) {
        int steps = size;
        var rounds = fuzzers.stream().<Runnable>map(it -> () -> it.round(steps, late)).toList();
        if (rounds.size() == 1) {
          watchdog.run(rounds.getFirst());
        } else {
          watchdog.runAll(rounds);
        }
      } else {
        replayed = remote.run(fuzzers.getFirst(), begin);
      }
      shareNovelStates();
      boolean last = events() >= plan.events();
      if (!last) {
        replayMore(replayed, late);
      }
      done = handOver(enough) || last || late.getAsBoolean();
    }
    if (!replay.isDone()) {
      notes.addAll(replay.notes());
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
          addHits(subject.replay(schedule));
        });
      }
      // An entry beyond the length of a walk would keep its coverage from states within reach.
      replay.add(
          contents.entries().stream().filter(it -> it.trail.length <= plan.steps()).toList());
    }
  }

  private void replayMore(int steps, BooleanSupplier late) {
    if (replay.isDone()) {
      return;
    }
    watchdog.run(() -> replay.advance(steps, late));
    var hits = fuzzers.getFirst().hits;
    var known = hits.stream().map(RawViolation::name).toList();
    replay.newHits().stream().filter(it -> !known.contains(it.name())).forEach(hits::add);
    if (replay.isDone()) {
      notes.addAll(replay.notes());
    }
  }

  /// Ends the subject's walk, which has taken the steps `taken`, and records its violations.
  private void addHits(List<String> taken) {
    subject.end();
    for (var name : subject.violated()) {
      fuzzers.getFirst().hits.add(new RawViolation(name, taken, 0, subject.exception(name)));
    }
  }

  /// Returns a sentence for each part of the stored corpus that the campaign could not use. For a
  /// large corpus, the list grows until the run ends.
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /// Returns a warning if no walk has begun, or the limit on their length has kept all from their
  /// end.
  public Optional<String> warning() {
    if (events() == 0) {
      return Optional.of("no walk took a step, so only the start was checked");
    }
    if (fuzzers.stream().anyMatch(it -> it.hasEnded) || longest().size() < plan.steps()) {
      return Optional.empty();
    }
    return Optional.of(
        Text.format(
            "every walk ended at the limit on its steps (%,d), so no later state was checked",
            plan.steps()));
  }

  /// Fuzzes until a violation satisfies `wanted`, and returns it. Empty if a limit is reached
  /// first.
  public Optional<RawViolation> first(Predicate<RawViolation> wanted) {
    var found = new ArrayList<RawViolation>();
    run(hits -> found.addAll(hits.stream().filter(wanted).limit(1).toList()));
    return found.stream().findFirst();
  }

  private void shareNovelStates() {
    for (var fuzzer : fuzzers) {
      eventsAtLastNovelty = fuzzer.novel.isEmpty() ? eventsAtLastNovelty : events();
      fuzzer.novel.forEach(this::share);
      if (directory != null) {
        directory.add(fuzzer.novel);
      }
      fuzzer.novel.clear();
    }
  }

  private boolean handOver(Predicate<List<RawViolation>> enough) {
    for (var fuzzer : fuzzers) {
      pending.addAll(fuzzer.hits);
      fuzzer.hits.clear();
    }
    pending.sort(Comparator.comparingLong(RawViolation::events));
    boolean done = enough.test(List.copyOf(pending));
    pending.clear();
    return done;
  }

  private void share(Corpus.Entry entry) {
    fuzzers.forEach(fuzzer -> fuzzer.corpus.add(entry));
  }

  /// Passes a violation to `triage`, and if it is new, saves it in the corpus directory and returns
  /// it. The schedule is shrunk unless the campaign [is broken][#isBroken].
  public Optional<ShrunkViolation> examine(RawViolation hit, Triage triage) {
    var found =
        isBroken() || !triage.mayBeNew(hit)
            ? triage.addAsItIs(hit)
            : watchdog.call(() -> triage.add(hit));
    if (directory != null && found.isPresent()) {
      directory.keep(found.get().schedule());
    }
    return found;
  }

  /// Runs a job that calls the protocol, under the campaign's time limit.
  public <T> T watch(Supplier<T> job) {
    return watchdog.call(job);
  }

  /// Whether other JVMs take the steps, so that the subject sees few of them.
  public boolean isRemote() {
    return remote != null;
  }

  /// Whether the heap has been full or a call hangs, so that the protocol should not be run again.
  public boolean isBroken() {
    return reserve == null || hangs;
  }

  /// Returns the violations that the caller of [#run] has not finished with. Thread-safe.
  public List<RawViolation> unfinished() {
    var all = new ArrayList<>(pending);
    fuzzers.forEach(it -> all.addAll(it.hits));
    return all;
  }

  /// Returns the number of steps taken by all threads.
  public long events() {
    return fuzzers.stream().mapToLong(fuzzer -> fuzzer.events).sum();
  }

  public long walks() {
    return fuzzers.stream().mapToLong(fuzzer -> fuzzer.walks).sum();
  }

  /// Returns the size of the corpus: the number of states that were kept because they gave new
  /// coverage.
  public int corpus() {
    return fuzzers.getFirst().corpus.size();
  }

  /// Whether coverage has stopped growing: the run is long, and the last 90 % of its steps have
  /// found no new coverage.
  public boolean isSaturated() {
    return events() > 10 * Math.max(eventsAtLastNovelty, ROUND);
  }

  /// Whether any walk has taken a step of the named action.
  public boolean hasTaken(String action) {
    return fuzzers.stream().anyMatch(fuzzer -> fuzzer.actions.contains(action));
  }

  /// Returns the schedule of the longest walk.
  public List<String> longest() {
    return Collections.max(fuzzers, Comparator.comparingInt(it -> it.longest.length))
        .longest
        .schedule();
  }
}
