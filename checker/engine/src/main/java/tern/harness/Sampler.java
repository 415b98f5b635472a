package tern.harness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.Internal;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;
import tern.checker.engine.fuzz.Cut;
import tern.checker.engine.fuzz.Scheduler;
import tern.checker.engine.fuzz.Shrinker;

/// Generates and shrinks random schedules of a protocol, for property-based testing libraries such
/// as jqwik. Each schedule ends at its first violation. Not thread-safe.
///
/// @param <S> a state
/// @param <E> an event
public final class Sampler<S, E> {
  private final Replayer<S, E> replayer;
  private final Subject subject;

  /// The warnings that no schedule has printed yet.
  private final Queue<String> warnings;

  /// The source of the warning that another thread has called the simulator during a walk.
  private final Supplier<Optional<String>> threadWarning;

  /// The source of the warnings that hold only once no further walk follows.
  private final Supplier<List<String>> finalWarnings;

  /// The warnings that `threadWarning` and `finalWarnings` have given so far.
  private final Set<String> issued = new HashSet<>();

  private boolean hasDrawnViolation;

  Sampler(
      Replayer<S, E> replayer,
      List<String> warnings,
      Supplier<Optional<String>> threadWarning,
      Supplier<List<String>> finalWarnings) {
    this.threadWarning = threadWarning;
    this.finalWarnings = finalWarnings;
    this.warnings = new ConcurrentLinkedQueue<>(warnings);
    this.replayer = replayer;
    this.subject = replayer.subject;
  }

  /// Returns a random schedule of at most `steps` steps. The same seed gives the same schedule.
  public Schedule<S, E> draw(long seed, int steps) {
    var schedule = replayer.observe(() -> walk(seed, steps));
    hasDrawnViolation |= !schedule.holds();
    threadWarning.get().filter(issued::add).ifPresent(warnings::add);
    return schedule.sharingWarnings(warnings);
  }

  /// Prints the reasons to doubt the schedules so far, such as a goal that none has reached. Prints
  /// nothing if one of them had a violation.
  @Internal
  public void printWarnings() {
    if (!hasDrawnViolation) {
      finalWarnings.get().stream().filter(issued::add).forEach(Warnings::print);
    }
  }

  /// Takes random steps from the start, and returns the names of those that changed the state.
  private List<String> walk(long seed, int steps) {
    var random = new SplittableRandom(seed);
    var scheduler = new Scheduler(random, subject, Strategy.GUIDED, steps);
    scheduler.begin();
    subject.tidy();
    subject.reset();
    var taken = new ArrayList<String>();
    takeUnlisted(subject.seeding(random)).ifPresent(taken::add);
    boolean endsCalm = isStep(subject.calm());
    int limit = endsCalm ? scheduler.calmAfter(taken.size(), steps) : steps;
    var stuttering = new BitSet(); // the steps that are known to leave the current state unchanged
    while (taken.size() < limit && !isViolated()) {
      int wait = subject.waiting(random);
      if (!isStep(wait) && stuttering.cardinality() >= subject.steps()) {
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
    if (!isViolated()) {
      takeUnlisted(subject.calm()).ifPresent(taken::add);
    }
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
  /// omission disables.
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
        .map(rest -> replayer.observe(() -> Shrinker.follow(subject, rest, () -> false)));
  }
}
