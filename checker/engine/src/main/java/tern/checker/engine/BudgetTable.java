package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.store.AppendOnlyTable;
import tern.checker.engine.store.Interner;
import tern.checker.engine.store.PagedArray;

/// Assigns an id to each distinct budget, and caches the result of spending from it. A budget is a
/// list of counters that limit optional moves, such as faults; see [NodeSystem#purse].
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

  /// Returns a mask with one bit set: the bit of the budget counter whose index is `cost`.
  /// [Move#FREE] maps to bit 63.
  static long need(int cost) {
    return 1L << cost;
  }

  /// Returns a bit set of the counters that are above zero in the budget with the given id. The bit
  /// of [Move#FREE] is always set, because a free move needs no budget.
  long affordable(int number) {
    return payments(number).affordable;
  }

  /// Decrements one counter of a budget, and returns the resulting budget's id. `number` is the
  /// original budget's id, and `cost` is the index of the counter, which must be above zero.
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
      throw new InvalidProtocolException(
          "the protocol has %s budgets, but a search allows %s".formatted(budget.size(), MAX_KINDS),
          "let several steps share one");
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
