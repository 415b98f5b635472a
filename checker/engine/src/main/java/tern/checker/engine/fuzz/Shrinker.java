package tern.checker.engine.fuzz;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.Subject;
import tern.checker.engine.Subject.Choice;
import tern.checker.engine.usercode.Watchdog;

/// Shortens a schedule that ends in a violation. It drops steps, reorders steps so that more can be
/// dropped, and then searches breadth first. Its limits count steps, so its result is reproducible,
/// unless a [Watchdog]'s time limit ends it early.
public final class Shrinker {
  /// The default limit on the number of states that one search may visit.
  public static final int DEFAULT_STATES = 12_000;

  /// The number of mutations in a row without a shorter schedule after which reordering ends.
  private static final int MAX_MUTATIONS = 3_000;

  /// The number of shorter schedules with another cause after which a phase gives up.
  private static final int MAX_REFUSALS = 50;

  /// The effort that reordering counts for a shorter schedule with another cause.
  private static final int MUTATIONS_PER_REFUSAL = MAX_MUTATIONS / MAX_REFUSALS;

  /// The kinds of mutation, each listed as often as it is to be drawn.
  private static final List<Mutation> MUTATIONS =
      List.of(
          Mutation.MOVE,
          Mutation.MOVE,
          Mutation.DROP_AND_REPLACE,
          Mutation.DROP_AND_REPLACE,
          Mutation.DROP);

  private final Subject subject;
  private final String property;
  private final Predicate<List<String>> hasSameCause;
  private List<String> best;
  private BooleanSupplier isStopped = () -> false;
  private WorkLimit limit;

  /// A random change of a schedule.
  private enum Mutation {
    /// One step changes its position.
    MOVE,
    /// One step is dropped, and a later one is replaced by another step of the same node, because
    /// one step can sometimes do the work of two.
    DROP_AND_REPLACE,
    DROP
  }

  /// A state in the breadth-first search, with the path to it.
  ///
  /// @param budget the remaining budget: each counter's index occurs as many times as the counter
  ///   may still be decremented
  private record SearchState(Object state, SchedulePrefix prefix, List<Integer> budget) {}

  /// Creates a shrinker for a schedule that violates the named property.
  ///
  /// @param hasSameCause tests whether another schedule that violates the property has the same
  ///   cause
  public Shrinker(
      Subject subject,
      String property,
      List<String> schedule,
      Predicate<List<String>> hasSameCause) {
    this.subject = subject;
    this.property = property;
    this.best = schedule;
    this.hasSameCause = hasSameCause;
    this.limit = new WorkLimit(subject, WorkLimit.NONE);
  }

  /// Makes each phase also end as soon as a condition is true.
  public Shrinker until(BooleanSupplier condition) {
    isStopped = condition;
    return this;
  }

  /// Makes each phase also end once it has listed `maxWork` steps in new states.
  Shrinker within(long maxWork) {
    limit = new WorkLimit(subject, maxWork);
    return this;
  }

  private boolean isOver() {
    return Watchdog.isOverdue() || limit.isReached() || isStopped.getAsBoolean();
  }

  /// Returns the shortest violating schedule found so far.
  public List<String> schedule() {
    return best;
  }

  /// Replays a schedule from the start until `done` is true, skipping steps that are not enabled.
  /// Returns the steps that were taken.
  public static List<String> follow(Subject subject, List<String> schedule, BooleanSupplier done) {
    var taken = new ArrayList<String>();
    Watchdog.at(taken);
    subject.reset();
    for (int i = 0; i < schedule.size() && !done.getAsBoolean(); i++) {
      int step = subject.find(schedule.get(i));
      if (step != Subject.NO_STEP) {
        taken.add(schedule.get(i));
        Watchdog.at(taken);
        subject.take(step);
      }
    }
    return taken;
  }

  /// Like [#follow], for all steps of a stored schedule, which may have the [names of earlier
  /// releases][Subject#resolve]. Returns the current names.
  public static List<String> followStored(Subject subject, List<String> stored) {
    subject.reset();
    var taken = new ArrayList<String>();
    for (var name : stored) {
      int step = subject.resolve(name);
      if (step != Subject.NO_STEP) {
        taken.add(subject.choice(step).name());
        subject.take(step);
      }
    }
    return taken;
  }

  /// Like [#follow], and counts the work.
  private List<String> followAndCharge(List<String> schedule, BooleanSupplier done) {
    return follow(
        subject,
        schedule,
        () -> {
          limit.charge();
          return done.getAsBoolean();
        });
  }

  /// Removes runs of steps, halving the run length each time, until no single step can be removed.
  public void drop() {
    limit.beginPhase();
    Cut.minimise(
        () -> best.size(),
        cut -> {
          if (!isOver()) {
            violating(cut.apply(best), best.size() - 1).ifPresent(this::adopt);
          }
        });
  }

  /// Replays a candidate schedule, and returns the steps taken if they reach the violation within
  /// `maxSteps` steps; otherwise returns empty. If the schedule ends without the violation, the
  /// replay continues with weakly fair steps, because some properties are checked only when no such
  /// step is enabled.
  private Optional<List<String>> violating(List<String> schedule, int maxSteps) {
    var taken = followAndCharge(schedule, this::isViolated);
    if (property.startsWith(Subject.CLOSE)) { // such a violation shows only at the end of a walk
      subject.end();
    }
    while (taken.size() < maxSteps && !isViolated()) {
      int step = firstFairStep();
      if (step == Subject.NO_STEP) {
        break;
      }
      taken.add(subject.choice(step).name());
      Watchdog.at(taken);
      subject.take(step);
      limit.charge();
    }
    return isViolated() && taken.size() <= maxSteps ? Optional.of(taken) : Optional.empty();
  }

  private int firstFairStep() {
    for (int step = 0; step < subject.steps(); step++) {
      if (subject.choice(step).owed()) {
        return step;
      }
    }
    return Subject.NO_STEP;
  }

  /// Makes `shorter` the best schedule if its violation has the same cause, and returns whether so.
  private boolean adopt(List<String> shorter) {
    if (!hasSameCause.test(shorter)) {
      return false;
    }
    best = List.copyOf(shorter);
    return true;
  }

  private boolean isViolated() {
    return subject.violated().contains(property);
  }

  /// Shortens the schedule by dropping steps, reordering steps and then searching breadth first.
  ///
  /// @param maxStates the maximum number of states that each search may visit
  /// @return whether the search has proved that no shorter schedule exists
  public boolean shrink(int maxStates) {
    drop();
    reorder();
    return searchForShortest(maxStates);
  }

  /// Runs the last phase of [#shrink], and returns the same answer.
  public boolean searchForShortest(int maxStates) {
    if (subject.save() == null) { // a search needs snapshots
      return false;
    }
    // The first search is small: it uses only fair steps, and the schedule's own steps and budget.
    var ownSteps = Set.copyOf(best);
    search(choice -> choice.owed() || ownSteps.contains(choice.name()), spentBudget(), maxStates);
    return search(/* allowed= */ unused -> true, /* budget= */ null, maxStates);
  }

  /// Mutates the schedule at random, keeping variants that still violate the property, until many
  /// mutations in a row have found no shorter one.
  public void reorder() {
    limit.beginPhase();
    var random = new SplittableRandom(0);
    var current = best;
    int wasted = 0; // the effort since the last improvement, in mutations
    while (wasted < MAX_MUTATIONS && best.size() > 1 && !isOver()) {
      current = violating(mutate(current, random), best.size()).orElse(current);
      // A long calm phase costs as much as many replays.
      wasted += subject.eventsOfLastStep() / best.size();
      if (current.size() < best.size()) {
        wasted = adopt(current) ? 0 : wasted + MUTATIONS_PER_REFUSAL;
        current = best;
      }
      wasted++;
    }
  }

  /// Returns a schedule after a random [Mutation].
  private List<String> mutate(List<String> schedule, SplittableRandom random) {
    var mutated = new ArrayList<>(schedule);
    int index = random.nextInt(mutated.size());
    var step = mutated.remove(index);
    var mutation = MUTATIONS.get(random.nextInt(MUTATIONS.size()));
    if (mutation == Mutation.MOVE) {
      mutated.add(random.nextInt(schedule.size()), step);
    } else if (mutation == Mutation.DROP_AND_REPLACE && index < mutated.size()) {
      // The next occurrence of the dropped step is the likeliest to be worth replacing.
      int repeat = mutated.subList(index, mutated.size()).indexOf(step);
      int later =
          repeat >= 0 && random.nextBoolean()
              ? index + repeat
              : random.nextInt(index, mutated.size());
      replacement(mutated, later, random).ifPresent(other -> mutated.set(later, other));
    }
    return mutated;
  }

  /// Draws another step that is enabled in place of the one at `index`. It is a step of the same
  /// node, unless the one at `index` is no longer enabled.
  private Optional<String> replacement(List<String> schedule, int index, SplittableRandom random) {
    followAndCharge(schedule.subList(0, index), /* done= */ () -> false);
    if (limit.isBelowCostOfState()) {
      return Optional.empty();
    }
    int old = subject.find(schedule.get(index));
    int[] others =
        IntStream.range(0, subject.steps())
            .filter(it -> old == Subject.NO_STEP || (it != old && nodeOf(it) == nodeOf(old)))
            .toArray();
    return others.length == 0
        ? Optional.empty()
        : Optional.of(subject.choice(others[random.nextInt(others.length)]).name());
  }

  private int nodeOf(int step) {
    return subject.choice(step).node();
  }

  /// Returns the budget that the shortest schedule found so far uses. For each step that decrements
  /// a budget counter, the list holds that counter's index.
  private List<Integer> spentBudget() {
    var budget = new ArrayList<Integer>();
    subject.reset();
    for (int i = 0; i < best.size(); i++) {
      int step = subject.require(best, i);
      budget.add(subject.choice(step).cost());
      Watchdog.at(best);
      subject.take(step);
    }
    return budget.stream().filter(cost -> cost != Move.FREE).toList();
  }

  /// Searches breadth first for a shorter schedule that leads to the violation. If it finds one,
  /// that becomes the current schedule. Returns true if the search has proved that the current
  /// schedule cannot be shortened under the restrictions `allowed` and `budget`.
  ///
  /// @param allowed selects the steps that the schedule may use
  /// @param budget the budget that the schedule may use, or null for no restriction
  private boolean search(Predicate<Choice> allowed, @Nullable List<Integer> budget, int maxStates) {
    limit.beginPhase();
    subject.reset();
    var seen = new HashSet<>(Set.of(snapshot()));
    var queue =
        new ArrayDeque<>(
            List.of(
                new SearchState(
                    snapshot(), SchedulePrefix.START, budget == null ? List.of() : budget)));
    int refused = 0;
    while (!queue.isEmpty() && queue.element().prefix.length + 1 < best.size()) {
      if (seen.size() > maxStates || refused > MAX_REFUSALS || isOver()) {
        return false;
      }
      var from = queue.remove();
      for (int step = 0; subject.restore(from.state) && step < subject.steps(); step++) {
        var choice = subject.choice(step);
        // The position in the remaining budget of the unit that the step uses, if one is left.
        int unitIndex = from.budget.indexOf(choice.cost());
        boolean affordable = budget == null || choice.cost() == Move.FREE || unitIndex >= 0;
        if (!allowed.test(choice) || !affordable) {
          continue;
        } else if (isOver()) { // one state may have very many steps
          return false;
        }
        var prefix = new SchedulePrefix(from.prefix, choice.name());
        Watchdog.at(prefix);
        subject.take(step);
        limit.charge();
        if (isViolated()) {
          if (adopt(prefix.schedule())) {
            return refused == 0;
          }
          refused++;
        } else if (seen.add(snapshot())) {
          var left =
              unitIndex < 0 ? from.budget : new Cut(unitIndex, unitIndex + 1).apply(from.budget);
          queue.add(new SearchState(snapshot(), prefix, left));
        }
      }
    }
    return refused == 0;
  }

  private Object snapshot() {
    return Objects.requireNonNull(subject.save());
  }
}
