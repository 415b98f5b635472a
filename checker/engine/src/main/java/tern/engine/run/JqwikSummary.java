package tern.engine.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tern.engine.fuzz.WalkCount;
import tern.engine.simulator.DelayPolicy;
import tern.engine.simulator.SimulationChecklists;
import tern.engine.text.OneLine;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Checklist;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.harness.Verdict;

/// The schedules of one jqwik property, which [#close] sums up. They may come from many samplers:
/// under `flatMap`, each has its own.
public final class JqwikSummary {
  /// The number of samplers, and of recent seeds, that are kept.
  private static final int KEPT = 32;

  /// This property's copy of each recent sampler.
  private final SequencedMap<Sampler<?, ?>, Sampler<?, ?>> copies = new LinkedHashMap<>();

  /// The recent seeds. jqwik may draw the schedule of one try several times.
  private final SequencedSet<Long> seeds = new LinkedHashSet<>();

  private final Checklist actions = new Checklist();
  private final Checklist goals = new Checklist();

  /// The names of the `sometimes` properties that some schedule must reach.
  private final Set<String> demanded = new HashSet<>();

  private final Checklist failures = new Checklist();

  /// The first schedule that was drawn with each violation, by the violation's name.
  private final Map<String, ReplayedSchedule<?, ?>> violations = new LinkedHashMap<>();

  /// The violations that the property has read in any schedule.
  private final Set<String> read = ConcurrentHashMap.newKeySet();

  private final Set<String> unchecked = new TreeSet<>();
  private final Set<Warning> warnings = new LinkedHashSet<>();
  private final Set<Warning> printed = new HashSet<>();

  /// For each warning that a single schedule cannot justify, the number of samplers that gave it.
  private final Map<Warning, Long> ofSingleSchedules = new HashMap<>();

  /// The policy of all samplers, since each would block to learn the limits for itself.
  private final DelayPolicy delayPolicy = new DelayPolicy();

  private Skips skips = Skips.NONE;
  private long samplers;
  private boolean isBounded;
  private WalkCount count = WalkCount.NONE;
  private long stepsTaken;
  private boolean hasFailed;
  private volatile boolean isClosed;

  /// Returns this property's copy of a sampler. jqwik may go on shrinking a failure after its time
  /// limit, so two properties must not share one.
  @SuppressWarnings("unchecked") // a copy has the types of its original
  public synchronized <S, E> Sampler<S, E> copyOf(Sampler<S, E> original) {
    var copy = copies.computeIfAbsent(original, it -> it.copy(delayPolicy));
    copies.putLast(original, copy);
    if (copies.size() > KEPT) {
      collect(copies.pollFirstEntry().getValue(), /* mayPass= */ true);
    }
    return (Sampler<S, E>) copy;
  }

  /// Draws a schedule from the [copy][#copyOf] of a sampler.
  public synchronized <S, E> ReplayedSchedule<S, E> draw(
      Sampler<S, E> original, long seed, int steps) {
    var sampler = copyOf(original);
    var schedule = sampler.draw(seed, steps);
    if (seeds.add(seed)) {
      count = count.plus(sampler.isCutOff, steps);
      stepsTaken += schedule.steps().size();
    }
    if (seeds.size() > KEPT) {
      seeds.removeFirst();
    }
    var names = schedule.names();
    names.forEach(it -> violations.putIfAbsent(it, schedule));
    return schedule
        .whenRead(() -> read.addAll(names))
        .whenItHolds(() -> sampler.earlyWarnings().forEach(this::printOnce))
        .withDiagramAsCause();
  }

  private void collect(Sampler<?, ?> sampler, boolean mayPass) {
    var walks = sampler.summary();
    samplers++;
    isBounded |= sampler.fuzzed.system.isBounded();
    goals.addAll(sampler.goals);
    demanded.addAll(sampler.fuzzed.addedGoals());
    unchecked.addAll(sampler.fuzzed.unchecked());
    warnings.addAll(sampler.ofDeclarations);
    for (var name : sampler.fuzzed.skips().names()) {
      skips = skips.with(name);
    }
    for (var warning : sampler.fuzzed.warnings(walks, mayPass && violations.isEmpty())) {
      if (warning.isOfAbsence() && sampler.draws <= 1) {
        ofSingleSchedules.merge(warning, 1L, Long::sum);
      } else {
        warnings.add(warning);
      }
    }
    actions.addAll(sampler.fuzzed.system.takeActions(walks.actions()));
    failures.addAll(sampler.fuzzed.system.takeFailures());
  }

  private synchronized void printOnce(Warning warning) {
    if (printed.add(warning)) {
      warning.print();
    }
  }

  /// Checks that a property whose tries have all passed may pass.
  ///
  /// @throws AssertionError if the property has never read a violation of its schedules, or if it
  ///   is not decided
  /// @throws tern.checker.engine.InvalidProtocolException if the protocol has changed one of its
  ///   fields
  public synchronized void requirePass() {
    try {
      violations.forEach(this::requireRead);
      copies.values().forEach(it -> it.fuzzed.system.requireUnchanged());
      var judgement = judge(/* mayPass= */ true);
      if (count.walks() > 0 && judgement.verdict() == Verdict.NOT_DECIDED) {
        throw judgement.failure(String.join("\n", judgement.lines()));
      }
    } catch (AssertionError | RuntimeException e) {
      hasFailed = true;
      throw e;
    }
  }

  private void requireRead(String violation, ReplayedSchedule<?, ?> schedule) {
    if (!read.contains(violation)) {
      throw new AssertionError(
          "A schedule ends in the violation \"%s\", which the property never read; call requireHolds() on every schedule, before any filter or assumption.\n%s"
              .formatted(OneLine.of(violation), schedule.ending()));
    }
  }

  /// Collects the results of all samplers, and returns their judgement.
  private Judgement judge(boolean mayPass) {
    while (!copies.isEmpty()) {
      collect(copies.pollFirstEntry().getValue(), mayPass);
    }
    var all = new ArrayList<>(warnings);
    ofSingleSchedules.forEach((warning, givers) -> {
      if (givers == samplers) {
        all.add(warning);
      }
    });
    all.addAll(SimulationChecklists.doubts(failures));
    var unreached = goals.missing().stream().collect(Collectors.partitioningBy(demanded::contains));
    FuzzedProtocol.unreached(unreached.getOrDefault(true, List.of())).ifPresent(all::add);
    FuzzedProtocol.unreached(unreached.getOrDefault(false, List.of()))
        .map(Warning::asNote)
        .ifPresent(all::add);
    return new Judgement(!violations.isEmpty(), all, skips);
  }

  public boolean isClosed() {
    return isClosed;
  }

  /// Ends the property, and prints its summary on standard error. If the property has failed,
  /// prints only the warnings that may explain that.
  public synchronized void close() {
    isClosed = true;
    if (count.walks() == 0) {
      return;
    }
    var judgement = judge(/* mayPass= */ false);
    boolean passes = judgement.passes() && !hasFailed;
    judgement.warnings().stream()
        .filter(it -> passes || it.outlastsViolation())
        .forEach(it -> printOnce(it.asNote()));
    if (passes) {
      judgement.skips().line().ifPresent(System.err::println);
      if (isBounded) {
        System.err.println(FuzzedProtocol.BOUND_NOTE);
      }
      DeclaredActions.line(actions.missing()).ifPresent(System.err::println);
      var walks =
          count
              .line("steps in Schedules.of(fuzz, steps)")
              .orElse(Text.count(count.walks(), "walk") + " ran, and none was cut off.");
      System.err.println(Text.format("%s Steps in all: %,d.", walks, stepsTaken));
      FuzzedProtocol.printUnproved(List.copyOf(unchecked));
    }
  }
}
