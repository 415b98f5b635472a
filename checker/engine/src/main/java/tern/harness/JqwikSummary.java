package tern.harness;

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
import tern.checker.engine.Internal;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;
import tern.checker.engine.fuzz.WalkCount;

/// The schedules of one jqwik property, which [#close] sums up. They may come from many samplers:
/// under `flatMap`, each has its own.
@Internal
public final class JqwikSummary {
  /// The number of samplers, and of recent seeds, that are kept.
  private static final int KEPT = 32;

  /// This property's copy of each recent sampler.
  private final SequencedMap<Sampler<?, ?>, Sampler<?, ?>> copies = new LinkedHashMap<>();

  /// The recent seeds. jqwik may draw the schedule of one try several times.
  private final SequencedSet<Long> seeds = new LinkedHashSet<>();

  private final Checklist actions = new Checklist();
  private final Checklist goals = new Checklist();
  private final Checklist failures = new Checklist();

  /// The first schedule that was drawn with each violation, by the violation's name.
  private final Map<String, Schedule<?, ?>> violations = new LinkedHashMap<>();

  /// The violations that the property has read in any schedule.
  private final Set<String> read = ConcurrentHashMap.newKeySet();

  private final Set<String> unchecked = new TreeSet<>();
  private final Set<Warning> warnings = new LinkedHashSet<>();
  private final Set<Warning> printed = new HashSet<>();

  /// For each warning that a single schedule cannot justify, the number of samplers that gave it.
  private final Map<Warning, Long> ofSingleSchedules = new HashMap<>();

  /// The policy of all samplers, since each would block to learn the limits for itself.
  private final DelayPolicy delayPolicy = new DelayPolicy();

  private long samplers;
  private boolean isBounded;
  private WalkCount count = WalkCount.NONE;
  private long stepsTaken;
  private boolean isRefused;
  private volatile boolean isClosed;

  /// Returns this property's copy of a sampler. jqwik may go on shrinking a failure after its time
  /// limit, so two properties must not share one.
  @SuppressWarnings("unchecked") // a copy has the types of its original
  public synchronized <S, E> Sampler<S, E> copyOf(Sampler<S, E> original) {
    var copy = copies.computeIfAbsent(original, it -> it.fuzz.sampler(delayPolicy));
    copies.putLast(original, copy);
    if (copies.size() > KEPT) {
      collect(copies.pollFirstEntry().getValue());
    }
    return (Sampler<S, E>) copy;
  }

  /// Draws a schedule from the [copy][#copyOf] of a sampler.
  public synchronized <S, E> Schedule<S, E> draw(Sampler<S, E> original, long seed, int steps) {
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

  private void collect(Sampler<?, ?> sampler) {
    var walks = sampler.summary();
    samplers++;
    isBounded |= sampler.fuzz.system.isBounded();
    goals.addAll(sampler.goals);
    unchecked.addAll(sampler.fuzz.unchecked());
    for (var warning : sampler.fuzz.warnings(walks)) {
      if (warning.isOfAbsence() && sampler.draws <= 1) {
        ofSingleSchedules.merge(warning, 1L, Long::sum);
      } else {
        warnings.add(warning);
      }
    }
    actions.addAll(sampler.fuzz.system.takeActions(walks.actions()));
    failures.addAll(sampler.fuzz.system.takeFailures());
  }

  private synchronized void printOnce(Warning warning) {
    if (printed.add(warning)) {
      FuzzResult.print(warning);
    }
  }

  /// Checks that a property whose tries have all passed may pass.
  ///
  /// @throws AssertionError if the property has never read a violation of its schedules
  /// @throws InvalidProtocolException if the protocol has changed one of its fields
  public synchronized void requirePass() {
    violations.forEach((name, schedule) -> {
      if (!read.contains(name)) {
        throw new AssertionError(
            "A schedule ends in the violation \"%s\", which the property never read; call requireHolds() on every schedule, before any filter or assumption.\n%s"
                .formatted(OneLine.of(name), schedule.ending()));
      }
    });
    try {
      copies.values().forEach(it -> it.fuzz.system.requireUnchanged());
    } catch (InvalidProtocolException e) {
      isRefused = true;
      throw e;
    }
  }

  public boolean isClosed() {
    return isClosed;
  }

  /// Ends the property, and prints its summary on standard error. If a schedule had a violation,
  /// prints only the warnings that cast doubt on that.
  public synchronized void close() {
    isClosed = true;
    if (count.walks() == 0) {
      return;
    }
    copies.values().forEach(this::collect);
    copies.clear();
    ofSingleSchedules.values().removeIf(it -> it < samplers);
    warnings.addAll(ofSingleSchedules.keySet());
    warnings.addAll(Warning.all(failures.missing()));
    boolean passes = violations.isEmpty() && !isRefused;
    warnings.stream().filter(it -> passes || it.outlastsViolation()).forEach(this::printOnce);
    if (passes) {
      if (isBounded) {
        System.err.println(Fuzz.BOUND_NOTE);
      }
      DeclaredActions.line(actions.missing()).ifPresent(System.err::println);
      var walks =
          count
              .line("steps in Schedules.of(fuzz, steps)")
              .orElse(Text.count(count.walks(), "walk") + " ran, and none was cut off.");
      System.err.println(Text.format("%s Steps in all: %,d.", walks, stepsTaken));
      FuzzResult.printOpenProperties(goals.missing(), List.copyOf(unchecked));
    }
  }
}
