package tern.harness;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.Text;
import tern.checker.engine.guard.Watchdog;

/// The settings and the scheduler of the calm phase; see [Fuzz#afterCalm]. The phase always takes
/// the fair step that has been due for longest, so it needs no choices, and none is starved.
final class CalmPhase<S> {
  private List<Property<S>> goals = List.of();
  private int steps = 10_000;
  private Duration time = ChronoUnit.FOREVER.getDuration();

  /// The events that have occurred in any calm phase. Copies share this set.
  private Set<Seen> seen = ConcurrentHashMap.newKeySet();

  private enum Seen {
    BEGUN,
    FALSE_GOAL,
    UNDECIDED
  }

  /// Returns the properties that must become true.
  List<Property<S>> goals() {
    return goals;
  }

  void add(Property<S> goal) {
    goals = Check.all(goals, List.of(goal));
  }

  void limit(int steps) {
    if (steps < 1) {
      throw new IllegalArgumentException("calmSteps must be at least 1: " + steps);
    }
    this.steps = steps;
  }

  void limit(Duration time) {
    if (!time.isPositive()) {
      throw new IllegalArgumentException("calmTime must be more than 0");
    }
    this.time = time;
  }

  CalmPhase<S> copy() {
    var copy = new CalmPhase<S>();
    copy.goals = goals;
    copy.steps = steps;
    copy.time = time;
    copy.seen = seen;
    return copy;
  }

  /// Returns a warning if the phases since the last call have left a goal undecided or untested.
  Optional<String> warning() {
    var all = Set.copyOf(seen);
    seen.clear();
    if (all.contains(Seen.UNDECIDED)) {
      return Optional.of(
          "a calm phase reached its limit after a wait, so its goals were not decided; call Simulator.waits to make that a violation");
    } else if (goals.isEmpty() || all.contains(Seen.FALSE_GOAL)) {
      return Optional.empty();
    }
    return Optional.of(
        all.contains(Seen.BEGUN)
            ? "each afterCalm property was true whenever a calm phase began, so no recovery was checked"
            : "no walk reached its calm phase, so no afterCalm property was checked");
  }

  /// Runs the phase until each goal has been true, and adds the others to `violated`. It also adds
  /// each invariant that is false on the way.
  ///
  /// @param counter runs before each step
  void run(
      Simulator simulator,
      S state,
      List<Property<S>> invariants,
      CurrentViolations violated,
      Runnable counter) {
    simulator.beginCalm();
    seen.add(Seen.BEGUN);
    var waiting = new ArrayList<>(goals);
    var intact = new ArrayList<>(invariants);
    intact.removeIf(it -> it.kind() != Property.Kind.ALWAYS);
    var start = simulator.now();
    var recorder = simulator.recorder;
    String end = null;
    for (int taken = 0; end == null; taken++) {
      for (var it : List.copyOf(intact)) {
        if (!passes(it.name(), it.test(), state, violated)) {
          intact.remove(it);
          if (recorder != null) {
            recorder.highlight("violates " + it.name());
          }
        }
      }
      waiting.removeIf(it -> isSettled(it, state, violated));
      if (waiting.isEmpty() || Watchdog.isOverdue()) {
        return;
      }
      seen.add(Seen.FALSE_GOAL);
      var next =
          simulator.enabled().stream()
              .filter(it -> it.due() != null)
              .min(Comparator.comparing(CalmPhase::due));
      if (next.isEmpty()) {
        end = "no fair step is enabled";
      } else if (taken == steps || due(next.get()).minus(start).compareTo(time) > 0) {
        end = "it has reached its limit of " + (taken == steps ? "steps" : "time");
        if (!simulator.mustRecoverInTime()) {
          end += ", which is no violation after a wait; see Simulator.waits";
          waiting.clear();
          seen.add(Seen.UNDECIDED);
        }
      } else {
        counter.run();
        Watchdog.in(null);
        simulator.reach(due(next.get()));
        simulator.take(next.get());
      }
    }
    waiting.forEach(it -> violated.add(it.name()));
    if (recorder != null) {
      recorder.conclude(
          Text.format(
              "The calm phase ends after %,d ms of simulated time: %s.",
              simulator.now().minus(start).toMillis(), end));
    }
  }

  private static Duration due(EnabledStep step) {
    return Objects.requireNonNull(step.due());
  }

  private static <S> boolean passes(
      String name, Predicate<S> test, S state, CurrentViolations violated) {
    int before = violated.names().size();
    violated.test(name, test, state);
    return violated.names().size() == before;
  }

  /// Whether a goal is true, or has thrown, which is a violation.
  private static <S> boolean isSettled(Property<S> goal, S state, CurrentViolations violated) {
    try {
      return goal.test().test(state);
    } catch (Throwable e) {
      violated.add(goal.name(), e);
      return true;
    }
  }
}
