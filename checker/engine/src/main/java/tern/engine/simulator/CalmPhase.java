package tern.engine.simulator;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tern.engine.declare.PropertyLists;
import tern.engine.system.CurrentViolations;
import tern.engine.text.Doubt;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.usercode.Watchdog;
import tern.engine.verdict.Skips;
import tern.harness.Property;

/// The settings and the scheduler of the calm phase; see `Fuzz.afterCalm`. The phase always takes
/// the fair step that has been due for longest, so it needs no choices, and no step is starved.
public final class CalmPhase<S> {
  private static final int DEFAULT_MAX_STEPS = 10_000;

  private List<Property<S>> goals = List.of();
  private int maxSteps = DEFAULT_MAX_STEPS;
  private Duration maxTime = ChronoUnit.FOREVER.getDuration();

  /// The events that have occurred in any calm phase. Copies share this set.
  private Set<Seen> seen = ConcurrentHashMap.newKeySet();

  private enum Seen {
    /// A calm phase has begun.
    BEGUN,
    /// A goal was false, so that a calm phase had a recovery to check.
    FALSE_GOAL,
    /// A calm phase has reached a limit after a wait, which is no violation.
    UNDECIDED,
    /// A calm phase has reached its limit with missed runs of a periodic task alone.
    CATCHING_UP,
    /// Such a phase has followed a wait, which is the likely cause of the missed runs.
    CATCHING_UP_AFTER_WAIT
  }

  /// Returns the properties that must become true.
  public List<Property<S>> goals() {
    return goals;
  }

  public void addGoal(Property<S> goal) {
    goals = PropertyLists.union(goals, List.of(goal));
  }

  public void setMaxSteps(int steps) {
    if (steps < 1) {
      throw new IllegalArgumentException("calmSteps must be at least 1: " + steps);
    }
    maxSteps = steps;
  }

  public void setMaxTime(Duration time) {
    if (!time.isPositive()) {
      throw new IllegalArgumentException("calmTime must be more than 0");
    }
    maxTime = time;
  }

  /// Returns a copy without the skipped goals, which later changes of the settings do not affect.
  public CalmPhase<S> copy(Skips skips) {
    var copy = new CalmPhase<S>();
    copy.goals = goals.stream().filter(it -> !skips.covers(it.name())).toList();
    copy.maxSteps = maxSteps;
    copy.maxTime = maxTime;
    copy.seen = seen;
    return copy;
  }

  /// Returns a copy that also has warnings of its own.
  public CalmPhase<S> separate() {
    var copy = copy(Skips.NONE);
    copy.seen = ConcurrentHashMap.newKeySet();
    return copy;
  }

  /// Returns a warning if the phases since the last call have left a goal undecided or untested.
  public Optional<Warning> takeWarning() {
    var all = Set.copyOf(seen);
    seen.clear();
    if (all.contains(Seen.UNDECIDED)) {
      return Optional.of(
          Warning.doubt(
              Doubt.CALM,
              "a calm phase reached its limit after a wait, so its goals were not decided; call Simulator.waits to make that a violation"));
    } else if (all.contains(Seen.CATCHING_UP)) {
      var remedy =
          all.contains(Seen.CATCHING_UP_AFTER_WAIT)
              ? "call Simulator.waits to limit each wait to about a hundred of its periods"
              : "shorten the longest timer, or raise calmSteps";
      return Optional.of(
          Warning.doubt(
              Doubt.CALM,
              "a calm phase ended while a task at a fixed rate made up missed runs, so its goals were not decided; "
                  + remedy));
    } else if (all.contains(Seen.FALSE_GOAL)) {
      return Optional.empty();
    }
    var warning =
        all.contains(Seen.BEGUN)
            ? Warning.note(
                "each afterCalm property was true whenever a calm phase began, so no recovery was checked")
            : Warning.doubt(
                Doubt.CALM,
                "no walk reached its calm phase, so no afterCalm property was checked; allow more events");
    return Optional.of(warning.ofAbsence());
  }

  /// Runs the phase until each goal has been true, and adds the others to `violated`. It also adds
  /// each invariant that is false on the way.
  ///
  /// @param beforeStep runs before each step
  void run(
      WalkSimulator simulator,
      S state,
      List<Property<S>> invariants,
      CurrentViolations violated,
      Runnable beforeStep) {
    simulator.beginCalm();
    seen.add(Seen.BEGUN);
    new Run(simulator, state, invariants, violated).takeSteps(beforeStep);
  }

  private static Duration due(EnabledStep step) {
    return Objects.requireNonNull(step.due());
  }

  /// The calm phase of one walk.
  private final class Run {
    private final WalkSimulator simulator;
    private final S state;
    private final CurrentViolations violated;
    private Duration start;
    private int stepsToCatchUp;
    private final List<Property<S>> unreachedGoals = new ArrayList<>(goals);
    private final List<Property<S>> unbrokenInvariants;

    Run(
        WalkSimulator simulator,
        S state,
        List<Property<S>> invariants,
        CurrentViolations violated) {
      this.simulator = simulator;
      this.state = state;
      this.violated = violated;
      this.start = simulator.time.now();
      this.unbrokenInvariants = new ArrayList<>(invariants);
      unbrokenInvariants.removeIf(it -> it.kind() != Property.Kind.ALWAYS);
    }

    void takeSteps(Runnable beforeStep) {
      for (int taken = 0; ; taken++) {
        testInvariants();
        unreachedGoals.removeIf(this::isSettled);
        if (unreachedGoals.isEmpty() || Watchdog.isOverdue() || simulator.delays.isAbandoned()) {
          return;
        }
        seen.add(Seen.FALSE_GOAL);
        var next = longestDueStep();
        if (next.isEmpty()) {
          fail("no fair step is enabled");
          return;
        }
        if (endsAtLimit(taken, due(next.get()))) {
          return;
        }
        beforeStep.run();
        Watchdog.endStep(); // each step of the phase counts as progress
        simulator.time.advanceTo(due(next.get()));
        simulator.take(next.get());
      }
    }

    private Optional<EnabledStep> longestDueStep() {
      return simulator.enabled().stream()
          .filter(it -> it.due() != null)
          .min(Comparator.comparing(CalmPhase::due));
    }

    /// Tests the invariants, and reports each only in the first state that violates it.
    private void testInvariants() {
      for (var it : List.copyOf(unbrokenInvariants)) {
        int violations = violated.names().size();
        violated.test(it.name(), it.test(), state);
        if (violated.names().size() != violations) {
          unbrokenInvariants.remove(it);
          if (simulator.recorder != null) {
            simulator.recorder.highlight("violates " + it.name());
          }
        }
      }
    }

    /// Whether a goal is true, or has thrown, which is a violation.
    private boolean isSettled(Property<S> goal) {
      try {
        return goal.test().test(state);
      } catch (Throwable e) {
        violated.add(goal.name(), e);
        return true;
      }
    }

    /// Ends the phase if its next step would pass a limit. The limits count from the last missed
    /// run that a periodic task has made up, since such runs delay the node's other timers.
    private boolean endsAtLimit(int taken, Duration nextDue) {
      if (simulator.time.takeMissedRun()) {
        stepsToCatchUp = taken;
        start = simulator.time.now();
      }
      if (stepsToCatchUp >= maxSteps) {
        seen.add(Seen.CATCHING_UP);
        if (simulator.time.hasWaited()) {
          seen.add(Seen.CATCHING_UP_AFTER_WAIT);
        }
        recordEnd("a task at a fixed rate is still making up missed runs, which is no violation");
      } else if (taken - stepsToCatchUp >= maxSteps) {
        endAtLimit("steps");
      } else if (nextDue.minus(start).compareTo(maxTime) > 0) {
        endAtLimit("time");
      } else {
        return false;
      }
      return true;
    }

    private void endAtLimit(String limit) {
      var reason = "it has reached its limit of " + limit;
      if (simulator.time.mustRecoverInTime()) {
        fail(reason);
      } else {
        seen.add(Seen.UNDECIDED);
        recordEnd(reason + ", which is no violation after a wait; see Simulator.waits");
      }
    }

    private void fail(String reason) {
      unreachedGoals.forEach(it -> violated.add(it.name()));
      recordEnd(reason);
    }

    private void recordEnd(String reason) {
      if (simulator.recorder != null) {
        simulator.recorder.conclude(
            Text.format(
                "The calm phase ends after %,d ms of simulated time: %s.",
                simulator.time.now().minus(start).toMillis(), reason));
      }
    }
  }
}
