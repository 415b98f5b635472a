package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;

/// Assigns an id to each distinct remaining budget (see [NodeSystem#purse]), and caches the result
/// of spending from it.
final class BudgetTable {
  private static final int MAX_KINDS = 63;

  private final Interner<List<Integer>> budgets = new Interner<>();
  private final PagedArray<Payments> payments = new PagedArray<>();

  /// The ways to spend from one budget.
  ///
  /// @param affordable the bit set of the counters that are above zero; see [#need]
  /// @param after for each counter, the id of the budget after that counter is decremented
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Payments(long affordable, int[] after) {}

  int number(List<Integer> budget) {
    return budgets.number(List.copyOf(budget));
  }

  List<Integer> value(int number) {
    return budgets.value(number);
  }

  int find(Object budget) {
    return budgets.find(budget);
  }

  /// Returns the bit that stands for counter `cost`. [Move#FREE] maps to bit 63.
  static long need(int cost) {
    return 1L << cost;
  }

  /// Returns the bit set of the counters that are above zero in a budget, plus the bit of
  /// [Move#FREE].
  long affordable(int number) {
    return payments(number).affordable;
  }

  /// Returns the id of the budget after counter `cost` is decremented. That counter must be above
  /// zero.
  int pay(int number, int cost) {
    return payments(number).after[cost];
  }

  private Payments payments(int number) {
    var known = payments.get(number);
    return known != null ? known : payments.get(number, () -> firstPayments(number));
  }

  private Payments firstPayments(int number) {
    var budget = value(number);
    if (budget.size() > MAX_KINDS) {
      throw new IllegalArgumentException(
          "purse() must not return more than " + MAX_KINDS + " budgets");
    }
    long affordable = need(Move.FREE);
    var after = new int[budget.size()];
    for (int cost = 0; cost < after.length; cost++) {
      if (budget.get(cost) > 0) {
        affordable |= need(cost);
        after[cost] = number(less(budget, cost));
      }
    }
    return new Payments(affordable, after);
  }

  private static List<Integer> less(List<Integer> budget, int cost) {
    var rest = new ArrayList<>(budget);
    rest.set(cost, rest.get(cost) - 1);
    return rest;
  }

  AppendOnlyTable savedTable() {
    return new SavedLists(budgets);
  }
}
