package tern.checker.explore;

import java.util.List;
import tern.checker.engine.Move;
import tern.kernel.Event;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;

/// Converts between the kernel's [Budget] and the engine's list of counters, which has one counter
/// for each [Kind].
final class Budgets {
  private static final List<Kind> KINDS = List.of(Kind.values());

  private Budgets() {}

  static List<Integer> amounts(Budget budget) {
    return KINDS.stream().map(budget::left).toList();
  }

  static Budget of(List<Integer> amounts) {
    var budget = Budget.NONE;
    for (int place = 0; place < KINDS.size(); place++) {
      budget = budget.with(KINDS.get(place), amounts.get(place));
    }
    return budget;
  }

  /// Returns the index of the budget counter that an event decrements, or [Move#FREE] if the event
  /// costs nothing.
  ///
  /// @param completesFailure whether the event completes a failure that has already been counted. A
  ///   failure consists of two events, in either order: the rank halts, and the monitor declares it
  ///   failed. Only the earlier event is counted.
  static int cost(Event event, boolean completesFailure) {
    var kind = Budget.spentBy(event, completesFailure);
    return kind == null ? Move.FREE : KINDS.indexOf(kind);
  }
}
