package tern.checker.ceph.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tern.checker.binding.GoalSearch;
import tern.checker.engine.Limits;
import tern.checker.engine.Path;
import tern.checker.explore.ClusterSystem;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// The fewest faults and external events needed to reach a state that satisfies a predicate. The
/// events counted include requested exports, auth pins, cache trims, stops and failures. The export
/// attempts of a stopping rank are not counted, and stay limited by the model's own bound.
///
/// A budget limits the number of events of each kind. The model is searched under each budget
/// within its bounds, in order of increasing total, so the first success is minimal. The other
/// budgets with the same total are searched too.
///
/// @param least the sufficient budgets with the smallest total; empty if no such state is reachable
/// @param way a shortest path that one of those budgets allows; the first found, if there is a tie
/// @param budgets the number of budgets searched
/// @param states the total number of states visited
public record FewestFaults(
    List<Budget> least, Optional<Path<Cluster, Event>> way, int budgets, long states) {
  private static final List<Kind> KINDS =
      Arrays.stream(Kind.values()).filter(kind -> kind != Kind.DRAINS).toList();

  public FewestFaults {
    least = List.copyOf(least);
  }

  /// Searches `model` for a state in which `goal` is true.
  public static FewestFaults fewest(Model model, Predicate<Cluster> goal) {
    var bounds = model.bounds();
    int searched = 0;
    long states = 0;
    for (int sum = 0; sum <= total(bounds); sum++) {
      var found = new ArrayList<Budget>();
      var paths = new ArrayList<Path<Cluster, Event>>();
      for (var budget : budgets(bounds, sum)) {
        var system = new ClusterSystem(model.within(budget));
        var search = GoalSearch.find("budget " + (searched + 1), system, goal, Limits.NONE);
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
        return new FewestFaults(found, shortest, searched, states);
      }
    }
    return new FewestFaults(List.of(), Optional.empty(), searched, states);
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
  ///
  /// @param bounds the model's bounds
  public String sentence(Budget bounds) {
    var needs =
        least.stream().map(it -> listCounts(it, KINDS)).collect(Collectors.joining("; or "));
    var unneeded =
        KINDS.stream()
            .filter(kind -> bounds.left(kind) > 0)
            .filter(kind -> least.stream().allMatch(budget -> budget.left(kind) == 0))
            .map(kind -> "no " + noun(kind, /* one= */ true))
            .collect(Collectors.joining(", "));
    return "Needs at least " + needs + (unneeded.isEmpty() ? "." : "; " + unneeded + ".");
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
            .map(kind -> count(budget.left(kind), kind))
            .collect(Collectors.joining(", "));
    return needs.isEmpty() ? "no external event" : needs;
  }

  private static String count(int number, Kind kind) {
    return number + " " + noun(kind, number == 1);
  }

  /// Returns the singular or plural noun for a kind of event.
  private static String noun(Kind kind, boolean one) {
    return switch (kind) {
      case EXPORTS -> one ? "requested export" : "requested exports";
      case PINS -> one ? "auth pin" : "auth pins";
      case LOCKS -> one ? "lock taken" : "locks taken";
      case WAITERS -> one ? "remote waiter" : "remote waiters";
      case TRIMS -> one ? "trim" : "trims";
      case STOPS -> one ? "stop" : "stops";
      case DRAINS -> one ? "pass of a stopping rank" : "passes of a stopping rank";
      case EPOCHS -> one ? "map that changes nothing" : "maps that change nothing";
      case FAILURES -> one ? "failure" : "failures";
      case STANDBYS -> one ? "standby that takes over" : "standbys that take over";
      case RESTARTS -> one ? "restart of a stopped rank" : "restarts of stopped ranks";
      case SEGMENTS -> one ? "new journal segment" : "new journal segments";
      case QUEUED -> one ? "export queued" : "exports queued";
      case CLEARS -> one ? "queue emptied" : "queues emptied";
      case RESIZES -> one ? "limit set" : "limits set";
      case EMPTIES -> one ? "directory emptied" : "directories emptied";
      case ERRORS -> one ? "failed write" : "failed writes";
      case REQUESTS -> one ? "request across two ranks" : "requests across two ranks";
      case GONE -> one ? "client that disappears" : "clients that disappear";
      case RESETS -> one ? "broken connection" : "broken connections";
      case GATHERS -> one ? "change under a quota" : "changes under a quota";
      case UNMOUNTS -> one ? "unmount" : "unmounts";
      case BLACKLISTS -> one ? "blacklisted client" : "blacklisted clients";
      case SNAPSHOTS -> one ? "snapshot" : "snapshots";
      case SCATTERS -> one ? "answer for a scatter lock" : "answers for scatter locks";
      case LOOKUPS -> one ? "look-up" : "look-ups";
      case MKDIRS -> one ? "new directory" : "new directories";
      case REPINS -> one ? "export pin changed" : "export pins changed";
      case LAPSES -> one ? "export target that lapses" : "export targets that lapse";
    };
  }
}
