package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;

/// A fuzzing run. It executes random walks in rounds of a fixed number of steps. Threads exchange
/// the states that gave new coverage only between rounds and in a fixed order, so the result does
/// not depend on thread timing.
public final class Campaign {
  private static final int FIRST_ROUND = 250;
  private static final int ROUND = 8_000;

  private final Subject subject;
  private final Plan plan;
  private final List<Fuzzer> fuzzers = new ArrayList<>();
  private final @Nullable CorpusDirectory directory;

  /// The total number of steps taken, as of the end of the last round that found new coverage.
  private long eventsAtLastNovelty;

  /// Creates a fuzzing campaign. Call [#run] to start it.
  ///
  /// @param directory the corpus on disk, from which the campaign loads earlier results and to
  ///   which it saves the states that give new coverage; null for none
  public Campaign(Subject subject, Plan plan, @Nullable CorpusDirectory directory) {
    this.subject = subject;
    this.plan = plan;
    this.directory = directory;
    // Each thread's generator is split off, rather than seeded with seed + i, so that runs with
    // neighbouring seeds share no walks.
    var random = new SplittableRandom(plan.seed());
    for (int thread = 0; thread < plan.threads(); thread++) {
      long share =
          plan.events() / plan.threads() + (thread < plan.events() % plan.threads() ? 1 : 0);
      fuzzers.add(new Fuzzer(subject.fork(), plan, share, random.split()));
    }
  }

  /// Fuzzes until the plan's event or time limit is reached.
  ///
  /// @param enough receives the violations of each round, and returns true to stop early
  public void run(Predicate<List<Hit>> enough) {
    var known = new ArrayList<>(hitsAlong(List.of()));
    boolean stuck = subject.steps() == 0;
    if (directory != null) {
      directory.read(this::share, schedule -> known.addAll(hitsAlong(schedule)));
    }
    var late = plan.clock();
    try (var pool = Executors.newFixedThreadPool(plan.threads())) {
      boolean done = enough.test(known) || stuck;
      for (int size = FIRST_ROUND; !done; size = Math.min(2 * size, ROUND)) {
        subject.tidy();
        round(pool, size, late);
        done = enough.test(collect()) || events() >= plan.events() || late.getAsBoolean();
      }
    }
    if (directory != null) {
      directory.flush();
    }
  }

  /// Fuzzes until a violation satisfies `wanted`, and returns it. Empty if a limit is reached
  /// first.
  public Optional<Hit> first(Predicate<Hit> wanted) {
    var found = new ArrayList<Hit>();
    run(hits -> found.addAll(hits.stream().filter(wanted).limit(1).toList()));
    return found.stream().findFirst();
  }

  private List<Hit> hitsAlong(List<String> schedule) {
    var taken = Shrinker.follow(subject, schedule, () -> false);
    return subject.violated().stream().map(name -> new Hit(name, taken, 0)).toList();
  }

  private void round(ExecutorService pool, int size, BooleanSupplier late) {
    var others =
        fuzzers.stream()
            .skip(1)
            .map(it -> CompletableFuture.runAsync(() -> it.round(size, late), pool))
            .toList();
    fuzzers.getFirst().round(size, late);
    try {
      others.forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private List<Hit> collect() {
    var hits = new ArrayList<Hit>();
    for (var fuzzer : fuzzers) {
      eventsAtLastNovelty = fuzzer.novel.isEmpty() ? eventsAtLastNovelty : events();
      fuzzer.novel.forEach(this::share);
      if (directory != null) {
        directory.add(fuzzer.novel);
      }
      hits.addAll(fuzzer.hits);
      fuzzer.novel.clear();
      fuzzer.hits.clear();
    }
    hits.sort(Comparator.comparingLong(Hit::events));
    return hits;
  }

  private void share(Corpus.Entry entry) {
    fuzzers.forEach(fuzzer -> fuzzer.corpus.add(entry));
  }

  /// Saves a violation's schedule in the corpus directory, if there is one.
  public void keep(Found found) {
    if (directory != null) {
      directory.keep(found.schedule());
    }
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
