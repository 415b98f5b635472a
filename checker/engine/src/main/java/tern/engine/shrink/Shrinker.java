package tern.engine.shrink;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.system.Subject;
import tern.engine.system.Subject.Choice;
import tern.engine.usercode.Watchdog;

/// Shortens a schedule that ends in a violation. It drops steps, reorders steps so that more can be
/// dropped, and then searches breadth first. It tries no schedule twice. Its [limits][WorkLimit]
/// count steps, so its result is reproducible, unless a [Watchdog]'s time limit ends it early.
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
  private Predicate<List<String>> hasSameCause;
  private List<String> best;
  private BooleanSupplier isStopped = () -> false;
  private final WorkLimit limit;

  /// The result of [#violating] for each schedule that has been tried.
  private final Map<List<String>, Optional<List<String>>> tried = new HashMap<>();

  /// The result of [#replacements] for each schedule whose last step was to be replaced.
  private final Map<List<String>, List<String>> listed = new HashMap<>();

  /// The result of [#isForced] for each schedule that has been the best.
  private final Map<List<String>, Boolean> forced = new HashMap<>();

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
    this.limit = new WorkLimit(subject);
  }

  /// Makes each phase also end as soon as a condition is true.
  public Shrinker until(BooleanSupplier condition) {
    isStopped = condition;
    return this;
  }

  /// Makes each phase also end once it has listed `maxListed` steps in new states.
  Shrinker within(long maxListed) {
    limit.setMaxListed(maxListed);
    return this;
  }

  /// Replaces the test for the same cause.
  void keepCause(Predicate<List<String>> test) {
    hasSameCause = test;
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
          limit.chargeReplay();
          return done.getAsBoolean();
        });
  }

  /// Removes runs of steps, halving the run length each time, until no single step can be removed.
  public void drop() {
    if (isForced()) {
      return;
    }
    limit.beginPhase(best.size());
    Cut.minimise(
        () -> best.size(),
        cut -> {
          if (!isOver()) {
            violating(cut.apply(best)).filter(it -> it.size() < best.size()).ifPresent(this::adopt);
          }
        });
  }

  /// Whether the best schedule has no alternative, since each state before its violation has only
  /// the one step.
  private boolean isForced() {
    return forced.computeIfAbsent(best, this::hasNoChoice);
  }

  private boolean hasNoChoice(List<String> schedule) {
    Watchdog.at(schedule);
    subject.reset();
    for (var name : schedule) {
      if (isViolated() || subject.steps() != 1 || !subject.choice(0).name().equals(name)) {
        return false;
      }
      Watchdog.at(schedule);
      subject.take(0);
    }
    return true;
  }

  /// Returns the steps that a candidate schedule takes to the violation, unless it misses the
  /// violation or needs more steps than the best schedule.
  private Optional<List<String>> violating(List<String> schedule) {
    return tried.computeIfAbsent(schedule, this::replay).filter(it -> it.size() <= best.size());
  }

  /// Replays a candidate schedule, and returns the steps taken if they reach the violation. If the
  /// schedule ends without it, the replay continues with weakly fair steps, because some properties
  /// are checked only when no such step is enabled.
  private Optional<List<String>> replay(List<String> schedule) {
    var taken = followAndCharge(schedule, this::isViolated);
    if (property.startsWith(Subject.CLOSE)) { // such a violation shows only at the end of a walk
      subject.end();
    }
    while (taken.size() < best.size() && !isViolated()) {
      int step = firstFairStep();
      if (step == Subject.NO_STEP) {
        break;
      }
      taken.add(subject.choice(step).name());
      Watchdog.at(taken);
      subject.take(step);
      limit.chargeReplay();
    }
    return isViolated() ? Optional.of(taken) : Optional.empty();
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
    return search(/* allowed= */ _ -> true, /* budget= */ null, maxStates);
  }

  /// Mutates the schedule at random, keeping variants that still violate the property, until many
  /// mutations in a row have found no shorter one.
  public void reorder() {
    if (isForced()) {
      return;
    }
    limit.beginPhase(best.size());
    var random = new SplittableRandom(0);
    var current = best;
    int wasted = 0; // the effort since the last improvement, in mutations
    while (wasted < MAX_MUTATIONS && best.size() > 1 && !isOver()) {
      var mutant = mutate(current, random);
      boolean isNew = !tried.containsKey(mutant);
      current = violating(mutant).orElse(current);
      // A long calm phase costs as much as many replays.
      wasted += isNew ? subject.eventsOfLastStep() / best.size() : 0;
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
      var others =
          listed.computeIfAbsent(List.copyOf(mutated.subList(0, later + 1)), this::replacements);
      if (!others.isEmpty()) {
        mutated.set(later, others.get(random.nextInt(others.size())));
      }
    }
    return mutated;
  }

  /// Returns the other steps that are enabled in place of a schedule's last one. They are steps of
  /// the same node, unless the last one is no longer enabled.
  private List<String> replacements(List<String> schedule) {
    followAndCharge(schedule.subList(0, schedule.size() - 1), /* done= */ () -> false);
    if (limit.isBelowCostOfState()) {
      return List.of();
    }
    int old = subject.find(schedule.getLast());
    return IntStream.range(0, subject.steps())
        .filter(it -> old == Subject.NO_STEP || (it != old && nodeOf(it) == nodeOf(old)))
        .mapToObj(it -> subject.choice(it).name())
        .toList();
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
    limit.beginPhase(best.size());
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
        limit.chargeState();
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
