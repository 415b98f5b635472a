package tern.harness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;
import tern.checker.engine.Warning;
import tern.checker.engine.fuzz.Cut;
import tern.checker.engine.fuzz.Samples;
import tern.checker.engine.fuzz.Shrinker;
import tern.checker.engine.fuzz.WalkSummary;

/// Generates and shrinks random schedules of a protocol, for property-based testing libraries such
/// as jqwik. Each schedule ends at its first violation. Not thread-safe.
///
/// @param <S> a state
/// @param <E> an event
public final class Sampler<S, E> {
  private final Replayer<S, E> replayer;
  private final Subject subject;
  private final Strategy strategy;

  /// The source of the warnings that hold however many walks follow.
  private final Supplier<List<Warning>> earlyWarnings;

  /// The source of all warnings, given the walks and whether one of them has a violation.
  private final BiFunction<WalkSummary, Boolean, List<Warning>> allWarnings;

  /// The source of the `sometimes` properties that no walk has reached.
  private final Supplier<List<String>> unreached;

  private final Set<Warning> printed = ConcurrentHashMap.newKeySet();
  private List<String> longest = List.of();
  private int maxSteps;
  private boolean hasEnded;
  private boolean hasDrawnViolation;

  Sampler(
      Replayer<S, E> replayer,
      Strategy strategy,
      Supplier<List<Warning>> earlyWarnings,
      BiFunction<WalkSummary, Boolean, List<Warning>> allWarnings,
      Supplier<List<String>> unreached) {
    this.replayer = replayer;
    this.subject = replayer.subject;
    this.strategy = strategy;
    this.earlyWarnings = earlyWarnings;
    this.allWarnings = allWarnings;
    this.unreached = unreached;
  }

  /// Returns a random schedule of at most `steps` steps. The same seed gives the same schedule.
  public Schedule<S, E> draw(long seed, int steps) {
    var samples = new Samples(subject, strategy, seed, Math.max(1, steps));
    return observe(
        steps,
        () -> {
          var taken = steps < 1 ? Shrinker.follow(subject, List.of(), () -> true) : next(samples);
          // A schedule depends only on its seed, so only its own first walk can show that walks are
          // short.
          return !isViolated() && samples.isShort() ? next(samples) : taken;
        });
  }

  /// Returns a source of schedules that, unlike [#draw], continue from the novel states of earlier
  /// ones.
  @Internal
  public Series series(int steps) {
    return new Series(steps);
  }

  /// A series of schedules, each of which depends on the seeds of all before it.
  @Internal
  public final class Series {
    /// The number of recent seeds that give the same schedule again.
    private static final int RECENT = 64;

    private final int steps;
    private final SequencedMap<Long, List<String>> recent = new LinkedHashMap<>();
    private @Nullable Samples samples;
    private long firstSeed;

    private Series(int steps) {
      this.steps = steps;
    }

    /// Returns the next schedule. A library may repeat a recent seed to regenerate a value, or
    /// start over with the first seed, as jqwik does after it has tried its last failure.
    public Schedule<S, E> next(long seed) {
      var known = recent.get(seed);
      if (known != null) {
        return observe(steps, () -> Shrinker.follow(subject, known, () -> false))
            .withDiagramAsCause();
      }
      if (samples == null || seed == firstSeed) {
        samples = new Samples(subject, strategy, seed, steps);
        firstSeed = seed;
        recent.clear();
      }
      var current = samples;
      var schedule = observe(steps, () -> Sampler.this.next(current));
      recent.put(seed, schedule.steps());
      if (recent.size() > RECENT) {
        recent.pollFirstEntry();
      }
      return schedule.withDiagramAsCause();
    }
  }

  private List<String> next(Samples samples) {
    var taken = samples.next();
    hasEnded |= samples.hasEnded();
    var ofSamples = samples.longest();
    longest = ofSamples.size() > longest.size() ? ofSamples : longest;
    return taken;
  }

  private Schedule<S, E> observe(int steps, Supplier<List<String>> walk) {
    var schedule = replayer.observe(walk);
    maxSteps = Math.max(maxSteps, steps);
    hasDrawnViolation |= !schedule.holds();
    return schedule.whenItHolds(() -> print(earlyWarnings.get()));
  }

  /// Prints the reasons to doubt the schedules so far that no schedule has printed yet.
  @Internal
  public void printWarnings() {
    if (maxSteps == 0) {
      return; // nothing has been drawn
    }
    var walks =
        new WalkSummary(!longest.isEmpty(), longest, maxSteps, hasEnded, /* isRemote= */ false);
    print(allWarnings.apply(walks, hasDrawnViolation));
    if (!hasDrawnViolation) {
      print(FuzzResult.unreachedWarning(unreached.get()).stream().toList());
    }
  }

  private void print(List<Warning> warnings) {
    warnings.stream().filter(printed::add).forEach(FuzzResult::print);
  }

  private boolean isViolated() {
    return !subject.violated().isEmpty();
  }

  /// Returns shorter variants of a schedule, as candidates for shrinking. If the schedule has a
  /// violation, the first candidate is the shortest schedule with that violation that the shrinker
  /// finds. Each other candidate omits some consecutive steps, and any later steps that this
  /// omission disables. A candidate that has a violation also has the schedule's own.
  public Stream<Schedule<S, E>> shorter(Schedule<S, E> schedule) {
    return candidates(schedule, Stream.empty(), List.of(it -> it.shrink(Shrinker.DEFAULT_STATES)));
  }

  /// Like [#shorter], but offers the result of each phase of the shrinker, so that a limit on the
  /// time for shrinking loses only the last. jqwik keeps a failure as its best only once it has
  /// received a candidate for that, so the first one merely omits the last step.
  @Internal
  public Stream<Schedule<S, E>> shorterCheapestFirst(Schedule<S, E> schedule) {
    var steps = schedule.steps();
    boolean isSlow = !schedule.holds() && !steps.isEmpty();
    return candidates(
        schedule,
        isSlow ? Stream.of(steps.subList(0, steps.size() - 1)) : Stream.empty(),
        List.of(
            Shrinker::drop,
            Shrinker::reorder,
            it -> it.searchForShortest(Shrinker.DEFAULT_STATES)));
  }

  /// Returns `first`, the shrinker's schedule after each phase, which runs on demand, and the cuts.
  private Stream<Schedule<S, E>> candidates(
      Schedule<S, E> schedule, Stream<List<String>> first, List<Consumer<Shrinker>> phases) {
    var steps = subject.replay(schedule.steps());
    subject.end();
    Stream<List<String>> shortest = Stream.empty();
    if (!schedule.holds()) {
      var shrinker = new Shrinker(subject, schedule.violations.getFirst(), steps, unused -> true);
      shortest =
          phases.stream()
              .map(phase -> {
                phase.accept(shrinker);
                return shrinker.schedule();
              });
    }
    var cuts = new ArrayList<Cut>();
    Cut.offer(steps.size(), steps::size, cuts::add);
    var withoutSome =
        cuts.stream().map(cut -> Shrinker.follow(subject, cut.apply(steps), this::isViolated));
    return Stream.concat(Stream.concat(first, shortest), withoutSome)
        .peek(unused -> subject.end())
        .filter(it -> it.size() < steps.size())
        .distinct()
        .map(rest -> replayer.observe(() -> Shrinker.follow(subject, rest, () -> false)))
        .filter(it -> it.holds() ? !subject.isAbandoned() : keepsViolation(schedule, it))
        .map(it -> it.shortening(schedule));
  }

  private static boolean keepsViolation(Schedule<?, ?> longer, Schedule<?, ?> shorter) {
    return longer.holds() || shorter.violations.contains(longer.violations.getFirst());
  }
}
