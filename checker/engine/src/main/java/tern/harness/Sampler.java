package tern.harness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.Internal;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;
import tern.checker.engine.Warning;
import tern.checker.engine.fuzz.Cut;
import tern.checker.engine.fuzz.Scheduler;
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
      Supplier<List<Warning>> earlyWarnings,
      BiFunction<WalkSummary, Boolean, List<Warning>> allWarnings,
      Supplier<List<String>> unreached) {
    this.replayer = replayer;
    this.subject = replayer.subject;
    this.earlyWarnings = earlyWarnings;
    this.allWarnings = allWarnings;
    this.unreached = unreached;
  }

  /// Returns a random schedule of at most `steps` steps. The same seed gives the same schedule.
  public Schedule<S, E> draw(long seed, int steps) {
    var schedule = replayer.observe(() -> walk(seed, steps));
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

  /// Takes random steps from the start, and returns the names of those that changed the state.
  private List<String> walk(long seed, int steps) {
    var random = new SplittableRandom(seed);
    var scheduler = new Scheduler(random, subject, Strategy.GUIDED, steps);
    var taken = walkUntilCalm(random, scheduler, steps);
    // A schedule depends only on its seed, so only its own first walk can show that walks are
    // short.
    if (!isViolated() && scheduler.end(subject)) {
      taken = walkUntilCalm(random, scheduler, steps);
    }
    if (!isViolated()) {
      takeUnlisted(subject.calm()).ifPresent(taken::add);
    }
    return taken;
  }

  private List<String> walkUntilCalm(SplittableRandom random, Scheduler scheduler, int steps) {
    scheduler.begin();
    subject.tidy();
    subject.reset();
    var taken = new ArrayList<String>();
    takeUnlisted(subject.seeding(random)).ifPresent(taken::add);
    boolean endsCalm = isStep(subject.calm());
    int limit = endsCalm ? scheduler.calmAfter(taken.size(), steps) : steps;
    var stuttering = new BitSet(); // the steps that are known to leave the current state unchanged
    while (taken.size() < limit && !isViolated()) {
      int wait = subject.waiting(random, scheduler.isShort());
      if (!isStep(wait) && stuttering.cardinality() >= subject.steps()) {
        hasEnded = true;
        break;
      }
      int step = isStep(wait) ? wait : scheduler.pick(subject, stuttering);
      var name = subject.choice(step).name();
      var before = subject.save();
      subject.take(step);
      if (before != null && before.equals(subject.save())) {
        stuttering.set(step);
      } else {
        stuttering.clear();
        taken.add(name);
      }
    }
    hasEnded = hasEnded || subject.steps() == 0 || WalkSummary.hasPeriodicTimer(subject, taken);
    longest = taken.size() > longest.size() ? List.copyOf(taken) : longest;
    return taken;
  }

  /// Takes the step that chooses a seed or runs the calm phase, if any, and returns its name.
  private Optional<String> takeUnlisted(int step) {
    if (!isStep(step)) {
      return Optional.empty();
    }
    var name = subject.choice(step).name();
    subject.take(step);
    return Optional.of(name);
  }

  /// Whether an index from the subject stands for a step, rather than for none.
  private static boolean isStep(int index) {
    return index >= 0;
  }

  private boolean isViolated() {
    return !subject.violated().isEmpty();
  }

  /// Returns shorter variants of a schedule, as candidates for shrinking. If the schedule has a
  /// violation, the first candidate is the shortest schedule with that violation that the shrinker
  /// finds. Each other candidate omits some consecutive steps, and any later steps that this
  /// omission disables. A candidate that has a violation also has the schedule's own.
  public Stream<Schedule<S, E>> shorter(Schedule<S, E> schedule) {
    var steps = subject.replay(schedule.steps());
    subject.end();
    var shortest =
        schedule.violations.stream()
            .limit(1)
            .map(name -> {
              var shrinker = new Shrinker(subject, name, steps, unused -> true);
              shrinker.shrink(Shrinker.DEFAULT_STATES);
              return shrinker.schedule();
            });
    var cuts = new ArrayList<Cut>();
    Cut.offer(steps.size(), steps::size, cuts::add);
    var withoutSome =
        cuts.stream().map(cut -> Shrinker.follow(subject, cut.apply(steps), this::isViolated));
    return Stream.concat(shortest, withoutSome)
        .peek(unused -> subject.end())
        .filter(it -> it.size() < steps.size())
        .distinct()
        .map(rest -> replayer.observe(() -> Shrinker.follow(subject, rest, () -> false)))
        .filter(it -> it.holds() || keepsViolation(schedule, it))
        .map(it -> it.shortening(schedule));
  }

  private static boolean keepsViolation(Schedule<?, ?> longer, Schedule<?, ?> shorter) {
    return longer.holds() || shorter.violations.contains(longer.violations.getFirst());
  }
}
