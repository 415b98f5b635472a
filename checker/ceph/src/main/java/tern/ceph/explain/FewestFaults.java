package tern.ceph.explain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tern.binding.GoalSearch;
import tern.ceph.model.claims.Bounds;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.Limits;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Model;

/// The fewest faults and external events needed to reach a state that satisfies a predicate. The
/// events counted include requested exports, auth pins, cache trims, stops and failures. The export
/// attempts of a stopping rank are not counted, and stay limited by the model's own bound. A crash
/// counts as a failure even if it spends no budget, as at a kill point.
///
/// A budget limits the number of events of each kind. The model is searched under each budget
/// within its bounds, in order of increasing total, so the first success is minimal. The other
/// budgets with the same total are searched too.
///
/// @param least the sufficient budgets with the smallest total; empty if no such state is reachable
/// @param search a shortest path that one of those budgets allows, the first found if there is a
///   tie, and the states visited under all budgets; if there is no path, the model's states
public record FewestFaults(List<Budget> least, GoalSearch<Cluster, Event> search) {
  private static final List<Kind> KINDS =
      Arrays.stream(Kind.values()).filter(kind -> kind != Kind.DRAINS).toList();

  public FewestFaults {
    least = List.copyOf(least);
  }

  /// Searches `model` for a state in which `goal` is true.
  public static FewestFaults fewest(Model model, Predicate<Cluster> goal) {
    var whole = GoalSearch.find("all budgets", new ClusterSystem(model), goal, Limits.NONE);
    if (whole.path().isEmpty()) {
      return new FewestFaults(List.of(), whole);
    }
    var bounds = withAllCrashes(model);
    int searched = 0;
    long states = 0;
    for (int sum = 0; sum <= total(bounds); sum++) {
      var found = new ArrayList<Budget>();
      var paths = new ArrayList<Path<Cluster, Event>>();
      for (var budget : budgets(bounds, sum)) {
        var search = search("budget " + (searched + 1), model, budget, goal);
        searched++;
        states += search.states();
        search
            .path()
            .ifPresent(path -> {
              found.add(budget);
              paths.add(path);
            });
      }
      if (!found.isEmpty()) {
        var shortest = paths.stream().min(Comparator.comparingInt(Path::length));
        return new FewestFaults(found, new GoalSearch<>(shortest, states, whole.aborts()));
      }
    }
    throw new IllegalStateException("no budget reaches a state that the whole model reaches");
  }

  /// Returns the bounds of a model, with as many failures as can happen without a budget.
  private static Budget withAllCrashes(Model model) {
    var bounds = model.bounds();
    boolean onlyByBudget = new Bounds(model).crashesWithoutBudget().isEmpty();
    int crashes = onlyByBudget ? 0 : model.shape().ranks() + bounds.standbys();
    return bounds.with(Kind.FAILURES, Math.max(bounds.failures(), crashes));
  }

  /// Searches for a path to `goal` within a budget whose failures include every kind of crash. The
  /// goal sees, and the path has, the states of `model` with its own bounds.
  private static GoalSearch<Cluster, Event> search(
      String name, Model model, Budget budget, Predicate<Cluster> goal) {
    var smaller =
        budget.with(Kind.FAILURES, Math.min(budget.failures(), model.bounds().failures()));
    UnaryOperator<Cluster> restore = it -> withBounds(model.bounds(), smaller, it);
    var search =
        GoalSearch.find(
            name,
            new ClusterSystem(model.within(smaller)),
            it -> crashes(budget, it) <= budget.failures() && goal.test(restore.apply(it)),
            Limits.NONE);
    return new GoalSearch<>(
        search.path().map(it -> mapStates(it, restore)), search.states(), search.aborts());
  }

  /// Returns the state that the same steps reach from the budget `bounds` instead of `smaller`.
  private static Cluster withBounds(Budget bounds, Budget smaller, Cluster state) {
    var left = state.budget();
    for (var kind : KINDS) {
      int withheld = bounds.left(kind) - smaller.left(kind);
      left = withheld == 0 ? left : left.with(kind, left.left(kind) + withheld);
    }
    return state.withBudget(left);
  }

  private static Path<Cluster, Event> mapStates(
      Path<Cluster, Event> path, UnaryOperator<Cluster> change) {
    var steps = path.steps().stream().map(it -> new Step<>(it.event(), change.apply(it.next())));
    return new Path<>(change.apply(path.initial()), steps.toList());
  }

  /// Counts the crashes on the way to a state: each rank that is down, and each takeover.
  private static int crashes(Budget initial, Cluster state) {
    var map = state.monitor().map();
    int down =
        state
            .instances()
            .count(it -> it._2 == Instance.HALTED || map.stateOf(it._1) == MdsMap.State.FAILED);
    return down + initial.standbys() - state.budget().standbys();
  }

  private static int total(Budget budget) {
    return KINDS.stream().mapToInt(budget::left).sum();
  }

  /// Returns every budget that allows exactly `sum` events in total, and does not exceed `bounds`
  /// for any kind of event.
  static List<Budget> budgets(Budget bounds, int sum) {
    var start = Budget.NONE.with(Kind.DRAINS, bounds.drains());
    var budgets = new ArrayList<Budget>();
    spend(bounds, start, 0, sum, budgets);
    return budgets;
  }

  /// Adds to `budgets` each way to complete `partial` by sharing `left` events among the kinds from
  /// the index `place` on.
  private static void spend(
      Budget bounds, Budget partial, int place, int left, List<Budget> budgets) {
    if (place == KINDS.size()) {
      if (left == 0) {
        budgets.add(partial);
      }
      return;
    }
    var kind = KINDS.get(place);
    for (int amount = Math.min(left, bounds.left(kind)); amount >= 0; amount--) {
      spend(bounds, partial.with(kind, amount), place + 1, left - amount, budgets);
    }
  }

  /// Returns a sentence that says which events are needed to reach the target state. The sentence
  /// also lists the kinds of event that the model allows but that are not needed.
  public String sentence(Model model) {
    if (least.isEmpty()) {
      return "No faults or external events within the model's bounds lead to such a state.";
    }
    var bounds = withAllCrashes(model);
    var needs =
        least.stream().map(it -> listCounts(it, KINDS)).collect(Collectors.joining("; or "));
    var unneeded =
        KINDS.stream()
            .filter(kind -> bounds.left(kind) > 0)
            .filter(kind -> least.stream().allMatch(budget -> budget.left(kind) == 0))
            .map(kind -> "no " + Bounds.noun(kind, /* one= */ true))
            .collect(Collectors.joining(", "));
    var uncounted = String.join(", ", new Bounds(model).disturbances());
    return "Needs at least "
        + needs
        + (unneeded.isEmpty() ? "." : "; " + unneeded + ".")
        + (uncounted.isEmpty() ? "" : " Not counted: " + uncounted + ".");
  }

  /// Summarises the faults and external events among `events`, including the export attempts of a
  /// stopping rank.
  public static String needs(List<Event> events) {
    var spent = Budget.NONE;
    var failing = new HashSet<Rank>();
    for (var event : events) {
      // A failure has two events, halting and being declared failed; only the first is counted.
      boolean completesFailure = event instanceof Event.Failing half && !failing.add(half.r());
      if (event instanceof Event.PublishReplay takeover) {
        failing.remove(takeover.r());
      }
      var kind = Budget.spentBy(event, completesFailure);
      spent = kind == null ? spent : spent.with(kind, spent.left(kind) + 1);
    }
    return listCounts(spent, List.of(Kind.values()));
  }

  private static String listCounts(Budget budget, List<Kind> kinds) {
    var needs =
        kinds.stream()
            .filter(kind -> budget.left(kind) > 0)
            .map(kind -> Bounds.count(budget.left(kind), kind))
            .collect(Collectors.joining(", "));
    return needs.isEmpty() ? "no external event" : needs;
  }
}
