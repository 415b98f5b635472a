package tern.engine.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.checker.engine.Strategy;
import tern.engine.fuzz.SampledWalk;
import tern.engine.fuzz.WalkSummary;
import tern.engine.shrink.Cut;
import tern.engine.shrink.Shrinker;
import tern.engine.simulator.DelayPolicy;
import tern.engine.system.Subject;
import tern.engine.text.Warning;
import tern.engine.verdict.Checklist;
import tern.harness.Schedule;

/// Generates and shrinks random schedules of a protocol, for property-based testing libraries such
/// as jqwik. Each schedule ends at its first violation. Not thread-safe.
///
/// @param <S> a state
/// @param <E> an event
public final class Sampler<S, E> {
  private final Replayer<S, E> replayer;
  private final Subject subject;
  private final Strategy strategy;

  /// The protocol whose properties and warnings belong to this sampler alone.
  final FuzzedProtocol<S, E> fuzzed;

  final Checklist goals = new Checklist();

  /// The notes on the properties. A test may check liveness in the schedules by itself.
  final List<Warning> ofDeclarations;

  private final Set<Warning> printed = ConcurrentHashMap.newKeySet();
  private final Set<String> actions = new HashSet<>();
  private List<String> longest = List.of();

  /// Whether the limit on its steps has cut off the last schedule that was drawn.
  boolean isCutOff;

  long draws;

  Sampler(FuzzedProtocol<S, E> fuzzed, Strategy strategy) {
    this.fuzzed = fuzzed;
    this.replayer = fuzzed.replayerNoting(goals);
    this.subject = replayer.subject;
    this.strategy = strategy;
    this.ofDeclarations = fuzzed.lackOfProperties().map(Warning::asNote).stream().toList();
  }

  /// Returns a sampler like this one, whose simulations obey a policy that others may share.
  Sampler<S, E> copy(DelayPolicy delayPolicy) {
    return fuzzed.sampler(strategy, delayPolicy);
  }

  /// Returns a random schedule of at most `steps` steps. The same seed gives the same schedule,
  /// unless a simulation has meanwhile blocked on a delayed task.
  public ReplayedSchedule<S, E> draw(long seed, int steps) {
    var schedule = replayer.observe(() -> walk(seed, steps));
    draws++;
    return schedule.whenItHolds(() -> earlyWarnings().filter(printed::add).forEach(Warning::print));
  }

  private List<String> walk(long seed, int steps) {
    if (steps < 1) {
      isCutOff = false;
      return Shrinker.follow(subject, List.of(), () -> true);
    }
    var sample = SampledWalk.draw(subject, strategy, seed, steps);
    longest = sample.longest().size() > longest.size() ? sample.longest() : longest;
    actions.addAll(sample.actions());
    isCutOff = sample.isCutOff();
    return sample.steps();
  }

  /// Returns, as notes, the warnings that hold however many walks follow.
  Stream<Warning> earlyWarnings() {
    return Stream.concat(ofDeclarations.stream(), fuzzed.system.lastingWarnings().stream())
        .map(Warning::asNote);
  }

  WalkSummary summary() {
    return new WalkSummary(!longest.isEmpty(), longest, actions, /* isRemote= */ false);
  }

  private boolean isViolated() {
    return !subject.violated().isEmpty();
  }

  /// Returns shorter variants of a schedule, as candidates for shrinking. If the schedule has a
  /// violation, the first candidate is the shortest schedule with that violation that the shrinker
  /// finds. Each other candidate omits some consecutive steps, and any later steps that this
  /// omission disables. A candidate that has a violation also has the schedule's own.
  public Stream<Schedule<S, E>> shorter(Schedule<S, E> schedule) {
    return candidates(
            (ReplayedSchedule<S, E>) schedule,
            () -> false,
            Stream.empty(),
            List.of(it -> it.shrink(Shrinker.DEFAULT_STATES)))
        .map(it -> it);
  }

  /// Like [#shorter], but offers the result of each phase of the shrinker, so that a limit on the
  /// time for shrinking loses only the last. jqwik keeps a failure as its best only once it has
  /// received a candidate for that, so the first one merely omits the last step.
  ///
  /// @param isOver tells whether further candidates are no longer wanted
  public Stream<ReplayedSchedule<S, E>> shorterCheapestFirst(
      ReplayedSchedule<S, E> schedule, BooleanSupplier isOver) {
    var steps = schedule.steps();
    boolean isSlow = !schedule.holds() && !steps.isEmpty();
    return candidates(
        schedule,
        isOver,
        isSlow ? Stream.of(steps.subList(0, steps.size() - 1)) : Stream.empty(),
        List.of(
            Shrinker::drop,
            Shrinker::reorder,
            it -> it.searchForShortest(Shrinker.DEFAULT_STATES)));
  }

  /// Returns `first`, the shrinker's schedule after each phase, which runs on demand, and the cuts.
  private Stream<ReplayedSchedule<S, E>> candidates(
      ReplayedSchedule<S, E> schedule,
      BooleanSupplier isOver,
      Stream<List<String>> first,
      List<Consumer<Shrinker>> phases) {
    if (isOver.getAsBoolean()) {
      return Stream.empty();
    }
    var steps = Shrinker.followStored(subject, schedule.steps());
    subject.end();
    Stream<List<String>> shortest = Stream.empty();
    if (!schedule.holds()) {
      var shrinker =
          new Shrinker(subject, schedule.violations.getFirst(), steps, _ -> true).until(isOver);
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
        .peek(_ -> subject.end())
        .takeWhile(_ -> !isOver.getAsBoolean())
        .filter(it -> it.size() < steps.size())
        .distinct()
        .map(rest -> replayer.observe(() -> Shrinker.follow(subject, rest, () -> false)))
        .filter(it -> it.holds() ? !subject.hasAbandonedWalk() : keepsViolation(schedule, it))
        .map(it -> it.shortening(schedule));
  }

  private static boolean keepsViolation(
      ReplayedSchedule<?, ?> longer, ReplayedSchedule<?, ?> shorter) {
    return longer.holds() || shorter.violations.contains(longer.violations.getFirst());
  }
}
