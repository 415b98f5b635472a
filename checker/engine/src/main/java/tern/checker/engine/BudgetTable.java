package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;

/// Every purse that was met, by number.
final class BudgetTable {
  private static final int MAX_KINDS = 63;

  private final Interner<List<Integer>> budgets = new Interner<>();
  private final PagedArray<Payments> payments = new PagedArray<>();

  /// What can be paid from a purse.
  ///
  /// @param affordable the kinds of which something is left, as bits, see [#need]
  /// @param after the purse after each kind was paid
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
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

  /// The bit of a kind of cost; [Move#FREE] has one, too.
  static long need(int cost) {
    return 1L << cost;
  }

  /// The kinds of cost that can be paid, as bits.
  long affordable(int number) {
    return payments(number).affordable;
  }

  /// The purse after something of a kind was paid that can be.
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
