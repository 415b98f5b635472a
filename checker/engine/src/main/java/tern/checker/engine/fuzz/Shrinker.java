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
import tern.checker.engine.guard.Watchdog;

/// Shortens a schedule that ends in a violation. It drops steps, reorders steps so that more can be
/// dropped, and then searches breadth first. Its limits count steps, so its result is reproducible,
/// unless a [Watchdog]'s time limit ends it early.
public final class Shrinker {
  /// The default limit on the number of states that one search may visit.
  public static final int STATES = 12_000;

  private static final int MOVES = 3_000;
  private static final int MAX_REFUSALS = 50;

  private final Subject subject;
  private final String name;
  private final Predicate<List<String>> same;
  private List<String> best;

  /// A state in the breadth-first search, with the path to it. `costs` is the remaining budget, as
  /// a list of counter indices: an index occurs as many times as its counter may still be
  /// decremented.
  private record Node(Object state, SchedulePrefix trail, List<Integer> costs) {}

  /// Creates a shrinker for a schedule that violates the property `name`.
  ///
  /// @param same tests whether another schedule that violates the property has the same cause
  public Shrinker(
      Subject subject, String name, List<String> schedule, Predicate<List<String>> same) {
    this.subject = subject;
    this.name = name;
    this.best = schedule;
    this.same = same;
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
      if (step >= 0) {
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
  /// `most` steps; otherwise returns empty. If the schedule ends without the violation, the replay
  /// continues with weakly fair steps, because some properties are checked only when no such step
  /// is enabled.
  private Optional<List<String>> violating(List<String> schedule, int most) {
    var taken = follow(subject, schedule, this::isViolated);
    if (name.startsWith(Subject.CLOSE)) {
      subject.end();
    }
    for (int step = 0; step < subject.steps() && taken.size() < most && !isViolated(); step++) {
      if (subject.choice(step).owed()) {
        taken.add(subject.choice(step).name());
        Watchdog.at(taken);
        subject.take(step);
        step = -1;
      }
    }
    return isViolated() && taken.size() <= most ? Optional.of(taken) : Optional.empty();
  }

  private boolean adopt(List<String> shorter) {
    boolean good = same.test(shorter);
    best = good ? List.copyOf(shorter) : best;
    return good;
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
    return search(unused -> true, null, states);
  }

  /// Mutates the schedule at random, keeping variants that still violate the property, until many
  /// mutations in a row have found no shorter one.
  private void reorder() {
    var random = new SplittableRandom(0);
    var current = best;
    for (int failures = 0;
        failures < MOVES && best.size() > 1 && !Watchdog.isOverdue();
        failures++) {
      current = violating(changed(current, random), best.size()).orElse(current);
      failures += subject.work() / best.size(); // a long calm phase costs as much as many replays
      if (current.size() < best.size()) {
        failures = adopt(current) ? 0 : failures + MOVES / MAX_REFUSALS;
        current = best;
      }
    }
  }

  /// Returns a random mutation of a schedule. The mutation either moves one step or drops it. After
  /// a drop, it may also replace a later step by another step of the same node, because one step
  /// can sometimes do the work of two.
  private List<String> changed(List<String> schedule, SplittableRandom random) {
    var changed = new ArrayList<>(schedule);
    int place = random.nextInt(changed.size());
    var step = changed.remove(place);
    int kind = random.nextInt(5);
    if (kind < 2) {
      changed.add(random.nextInt(schedule.size()), step);
    } else if (kind < 4 && place < changed.size()) {
      int again = changed.subList(place, changed.size()).indexOf(step);
      int later =
          again >= 0 && random.nextBoolean()
              ? place + again
              : random.nextInt(place, changed.size());
      follow(subject, changed.subList(0, later), () -> false);
      int old = subject.find(changed.get(later));
      int[] others =
          IntStream.range(0, subject.steps())
              .filter(it ->
                  it != old && (old < 0 || subject.choice(it).node() == subject.choice(old).node()))
              .toArray();
      if (others.length > 0) {
        changed.set(later, subject.choice(others[random.nextInt(others.length)]).name());
      }
    }
    return changed;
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
    while (!queue.isEmpty() && queue.element().trail.length + 1 < best.size()) {
      if (seen.size() > states || refused > MAX_REFUSALS || Watchdog.isOverdue()) {
        return false;
      }
      var node = queue.remove();
      for (int step = 0; subject.restore(node.state) && step < subject.steps(); step++) {
        var choice = subject.choice(step);
        int paid = node.costs.indexOf(choice.cost());
        if (!allowed.test(choice) || (costs != null && choice.cost() != Move.FREE && paid < 0)) {
          continue;
        }
        var trail = new SchedulePrefix(node.trail, choice.name());
        Watchdog.at(trail);
        subject.take(step);
        if (isViolated()) {
          if (adopt(trail.schedule())) {
            return refused == 0;
          }
          refused++;
        } else if (seen.add(state())) {
          var left = paid < 0 ? node.costs : new Cut(paid, paid + 1).apply(node.costs);
          queue.add(new Node(state(), trail, left));
        }
      }
    }
    return refused == 0;
  }

  private Object state() {
    return Objects.requireNonNull(subject.save());
  }
}
