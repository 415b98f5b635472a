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

  /// The kinds of mutation, each listed as often as it is to be drawn.
  private static final List<Mutation> MUTATIONS =
      List.of(
          Mutation.MOVE,
          Mutation.MOVE,
          Mutation.DROP_AND_REPLACE,
          Mutation.DROP_AND_REPLACE,
          Mutation.DROP);

  private final Subject subject;
  private final String name;
  private final Predicate<List<String>> hasSameCause;
  private List<String> best;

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
  /// @param costs the remaining budget: each counter's index occurs as many times as the counter
  ///   may still be decremented
  private record Node(Object state, SchedulePrefix prefix, List<Integer> costs) {}

  /// Creates a shrinker for a schedule that violates the property `name`.
  ///
  /// @param hasSameCause tests whether another schedule that violates the property has the same
  ///   cause
  public Shrinker(
      Subject subject, String name, List<String> schedule, Predicate<List<String>> hasSameCause) {
    this.subject = subject;
    this.name = name;
    this.best = schedule;
    this.hasSameCause = hasSameCause;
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

  /// Removes runs of steps, halving the run length each time, until no single step can be removed.
  public void drop() {
    Cut.minimise(
        () -> best.size(),
        cut -> {
          if (!Watchdog.isOverdue()) {
            violating(cut.apply(best), best.size() - 1).ifPresent(this::adopt);
          }
        });
  }

  /// Replays a candidate schedule, and returns the steps taken if they reach the violation within
  /// `maxSteps` steps; otherwise returns empty. If the schedule ends without the violation, the
  /// replay continues with weakly fair steps, because some properties are checked only when no such
  /// step is enabled.
  private Optional<List<String>> violating(List<String> schedule, int maxSteps) {
    var taken = follow(subject, schedule, this::isViolated);
    if (name.startsWith(Subject.CLOSE)) {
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
    return subject.violated().contains(name);
  }

  /// Shortens the schedule by dropping steps, reordering steps and then searching breadth first.
  ///
  /// @param states the maximum number of states that each search may visit
  /// @return whether the search has proved that no shorter schedule exists
  public boolean shrink(int states) {
    drop();
    reorder();
    if (subject.save() == null) {
      return false;
    }
    var events = Set.copyOf(best);
    search(choice -> choice.owed() || events.contains(choice.name()), costs(), states);
    return search(unused -> true, /* costs= */ null, states);
  }

  /// Mutates the schedule at random, keeping variants that still violate the property, until many
  /// mutations in a row have found no shorter one.
  private void reorder() {
    var random = new SplittableRandom(0);
    var current = best;
    for (int failures = 0;
        failures < MAX_MUTATIONS && best.size() > 1 && !Watchdog.isOverdue();
        failures++) {
      current = violating(mutate(current, random), best.size()).orElse(current);
      failures += subject.work() / best.size(); // a long calm phase costs as much as many replays
      if (current.size() < best.size()) {
        failures = adopt(current) ? 0 : failures + MAX_MUTATIONS / MAX_REFUSALS;
        current = best;
      }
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
    follow(subject, schedule.subList(0, index), () -> false);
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
  private List<Integer> costs() {
    var costs = new ArrayList<Integer>();
    subject.reset();
    for (int i = 0; i < best.size(); i++) {
      int step = subject.require(best, i);
      costs.add(subject.choice(step).cost());
      Watchdog.at(best);
      subject.take(step);
    }
    return costs.stream().filter(cost -> cost != Move.FREE).toList();
  }

  /// Searches breadth first for a shorter schedule that leads to the violation. If it finds one,
  /// that becomes the current schedule. Returns true if the search has proved that the current
  /// schedule cannot be shortened under the restrictions `allowed` and `costs`.
  ///
  /// @param allowed selects the steps that the schedule may use
  /// @param costs the budget that the schedule may use, or null for no restriction
  private boolean search(Predicate<Choice> allowed, @Nullable List<Integer> costs, int states) {
    subject.reset();
    var seen = new HashSet<>(Set.of(state()));
    var queue =
        new ArrayDeque<>(
            List.of(new Node(state(), SchedulePrefix.START, costs == null ? List.of() : costs)));
    int refused = 0;
    while (!queue.isEmpty() && queue.element().prefix.length + 1 < best.size()) {
      if (seen.size() > states || refused > MAX_REFUSALS || Watchdog.isOverdue()) {
        return false;
      }
      var node = queue.remove();
      for (int step = 0; subject.restore(node.state) && step < subject.steps(); step++) {
        var choice = subject.choice(step);
        int paid = node.costs.indexOf(choice.cost());
        boolean affordable = costs == null || choice.cost() == Move.FREE || paid >= 0;
        if (!allowed.test(choice) || !affordable) {
          continue;
        }
        var prefix = new SchedulePrefix(node.prefix, choice.name());
        Watchdog.at(prefix);
        subject.take(step);
        if (isViolated()) {
          if (adopt(prefix.schedule())) {
            return refused == 0;
          }
          refused++;
        } else if (seen.add(state())) {
          var left = paid < 0 ? node.costs : new Cut(paid, paid + 1).apply(node.costs);
          queue.add(new Node(state(), prefix, left));
        }
      }
    }
    return refused == 0;
  }

  private Object state() {
    return Objects.requireNonNull(subject.save());
  }
}
