package tern.harness;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tern.checker.engine.usercode.Watchdog;

/// Keeps a search from reporting a timeout that only the simulator's delays have caused, by one
/// rule: **a violation does not count if running the delayed tasks during an earlier timed wait
/// shortens that wait, and avoids the violation.**
///
/// The rule leaves out a sleep, and a wait that gives up within [WaitTimer#BRIEF_NANOS]. Code that
/// fails after these has a real race.
///
/// Nothing shows what a thread waits for, or whether its timeout has expired. So a wait that the
/// [BlockingMonitor] sees while a task is delayed is only *suspect*, and the walk goes on. Before
/// the walk reports a violation, a *trial* repeats the steps up to the suspect, with and without
/// running the tasks. A wait for a real thread takes equally long in both.
///
/// After the walk's last suspect, a trial also takes the remaining steps, to see whether the
/// violation stays. It does not after an earlier one, since a later timeout could renew it.
final class WaitTrials {
  /// The number of times that a trial measures each variant, since a busy machine prolongs a wait.
  private static final int MIN_ROUNDS = 2;

  /// The number of rounds that must confirm a small difference, or a run's first acquittal.
  private static final int MAX_ROUNDS = 4;

  /// The number of samples below which a wait may expire before a cold JVM has run the tasks.
  private static final int BRIEF_SAMPLES = 20;

  /// The part of its time below which a wait counts as shortened.
  private static final double SHORTER = 0.9;

  /// The part below which it does so without a further round.
  private static final double FAR_SHORTER = 0.25;

  /// The number of a walk's suspects at one site that get a trial, so that the work is linear in
  /// the walk's length. They are the last and the longest, which are the likeliest to have expired.
  private static final int TRIED_PER_SITE = 3;

  private final SimulationContext context;

  /// Takes the named steps in a new walk, which replaces the current one. It returns the violations
  /// after the last step, even if that step abandons the walk.
  private final UnaryOperator<List<String>> repeater;

  /// The steps of the current walk, including the one that is running.
  private final List<String> steps = new ArrayList<>();

  /// The number of samples that have shown each suspect of the current walk.
  private final Map<Wait, Integer> samples = new LinkedHashMap<>();

  private int lastSuspectStep;
  private volatile Position position = Position.START;
  private volatile boolean isInTrial;

  /// A time in a walk.
  ///
  /// @param steps the number of steps that have begun
  /// @param calmSteps the number of steps that the calm phase has begun
  private record Position(int steps, int calmSteps) {
    static final Position START = new Position(0, 0);
  }

  /// The waits of one step at one site, which its [callers][BlockingMonitor#callers] identify.
  private record Wait(Position position, List<String> site) {}

  /// A wait, with the steps that lead to it and the violations that it may have caused.
  record Suspect(List<String> steps, Wait timedWait, List<String> violations) {}

  WaitTrials(SimulationContext context, UnaryOperator<List<String>> repeater) {
    this.context = context;
    this.repeater = repeater;
  }

  void beginWalk() {
    steps.clear();
    position = Position.START;
    if (!isInTrial) {
      samples.clear();
    }
  }

  void beginStep(String name) {
    steps.add(name);
    position = new Position(steps.size(), 0);
  }

  void beginCalmStep() {
    position = new Position(steps.size(), position.calmSteps + 1);
  }

  /// Notes a sample of a timed wait while a task is delayed.
  void noteSample(List<String> site) {
    var wait = new Wait(position, site);
    if (!isInTrial && samples.merge(wait, 1, Integer::sum) == 1) {
      lastSuspectStep = wait.position.steps;
    }
  }

  boolean isInTrial() {
    return isInTrial;
  }

  /// Whether the walk has suspects, and is not itself part of a trial.
  boolean hasSuspects() {
    return !isInTrial && !samples.isEmpty();
  }

  /// Returns the suspects that may have caused the violations after the last step, the longest
  /// first.
  List<Suspect> due(List<String> violations) {
    return longestOfEachSite()
        .map(it -> new Suspect(List.copyOf(steps.subList(0, it.position.steps)), it, violations))
        .filter(it -> !context.acquitted.contains(it))
        .toList();
  }

  private Stream<Wait> longestOfEachSite() {
    return samples.keySet().stream()
        .sorted(Comparator.comparing(this::isInLastStep).thenComparing(samples::get).reversed())
        .collect(groupingBy(Wait::site, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .flatMap(ofSite -> ofSite.stream().limit(TRIED_PER_SITE));
  }

  /// Whether no later step of the walk has a suspect.
  private boolean isInLastStep(Wait wait) {
    return wait.position.steps == lastSuspectStep;
  }

  /// Returns the site of a suspect that fails its trial. If none does, the walk is again in the
  /// state after its steps. Past the time limit, only the first suspect is tried.
  ///
  /// @param expired the sites that have thrown a `TimeoutException` behind a violation. A trial
  ///   that avoids the violation has shortened such a wait, however little.
  Optional<List<String>> findGuilty(List<Suspect> suspects, List<List<String>> expired) {
    var walk = List.copyOf(steps);
    isInTrial = true;
    try {
      for (var suspect : suspects) {
        boolean isLast = isInLastStep(suspect.timedWait);
        boolean hasTimedOut = isLast && expired.contains(suspect.timedWait.site);
        if (isGuilty(suspect, isLast ? walk : suspect.steps, hasTimedOut)) {
          return Optional.of(suspect.timedWait.site);
        }
        context.acquitted.add(suspect);
        if (Watchdog.isOverdue()) {
          break;
        }
      }
      if (!steps.equals(walk)) {
        var unused = repeater.apply(walk);
      }
      return Optional.empty();
    } finally {
      isInTrial = false;
    }
  }

  /// Runs a trial. The variant with the tasks goes first, as a cold start would favour the second.
  private boolean isGuilty(Suspect suspect, List<String> stepsWithTasks, boolean hasTimedOut) {
    var released = new ArrayList<WaitTimer>(); // only the walks that avoid a violation
    var held = new ArrayList<WaitTimer>();
    boolean mayBeCold =
        context.acquitted.isEmpty() && samples.getOrDefault(suspect.timedWait, 0) < BRIEF_SAMPLES;
    for (int round = 1; round <= MAX_ROUNDS; round++) {
      var timer = timer(suspect.timedWait, /* runsTasks= */ true);
      var remaining = timer.measure(() -> repeater.apply(stepsWithTasks));
      if (!remaining.containsAll(suspect.violations)) {
        released.add(timer);
      }
      held.add(timer(suspect.timedWait, /* runsTasks= */ false));
      var unused = held.getLast().measure(() -> repeater.apply(suspect.steps));
      if (held.getLast().isBrief()) {
        return false;
      } else if (released.stream()
          .anyMatch(it -> hasTimedOut || it.isShorterThanAll(held, FAR_SHORTER))) {
        return true;
      } else if (round >= (mayBeCold ? MAX_ROUNDS : MIN_ROUNDS)
          && released.stream().noneMatch(it -> it.isShorterThanAll(held, SHORTER))) {
        return false;
      }
    }
    return true;
  }

  private WaitTimer timer(Wait wait, boolean runsTasks) {
    return new WaitTimer(() -> position.equals(wait.position), wait.site, runsTasks);
  }
}
