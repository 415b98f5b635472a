package tern.engine.moves;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.engine.store.AppendOnlyTable;
import tern.engine.store.PagedArray;

/// Assigns an id to each distinct budget, and caches the result of spending from it. A budget is a
/// list of counters that limit optional moves, such as faults; see `NodeSystem.purse`.
public final class BudgetTable {
  private static final int MAX_COUNTERS = 63;

  private final Interner<List<Integer>> budgets = new Interner<>();
  private final PagedArray<Payments> payments = new PagedArray<>();

  /// The ways to spend from one budget.
  ///
  /// @param affordable the bit set of the counters that are above zero; see [#counterBit]
  /// @param after for each counter, the id of the budget after that counter is decremented
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Payments(long affordable, int[] after) {}

  int intern(List<Integer> budget) {
    return budgets.intern(List.copyOf(budget));
  }

  List<Integer> value(int id) {
    return budgets.value(id);
  }

  int find(Object budget) {
    return budgets.find(budget);
  }

  /// Whether a move can be paid for.
  ///
  /// @param cost the move's [Move#cost]
  /// @param affordable a result of [#affordable]
  public static boolean canPay(int cost, long affordable) {
    return (counterBit(cost) & affordable) != 0;
  }

  /// Returns the bit of a counter in a bit set of counters. [Move#FREE] maps to bit 63.
  private static long counterBit(int cost) {
    return 1L << cost;
  }

  /// Returns a bit set of the counters that are above zero in the budget with the given id. The bit
  /// of [Move#FREE] is always set, because a free move needs no budget.
  long affordable(int id) {
    return payments(id).affordable;
  }

  /// Decrements one counter of a budget, and returns the resulting budget's id. `id` is the
  /// original budget's id, and `cost` is the index of the counter, which must be above zero.
  int pay(int id, int cost) {
    return payments(id).after[cost];
  }

  private Payments payments(int id) {
    var known = payments.get(id);
    return known != null ? known : payments.get(id, () -> computePayments(id));
  }

  private Payments computePayments(int id) {
    var budget = value(id);
    if (budget.size() > MAX_COUNTERS) {
      throw new InvalidProtocolException(
          "the protocol has %s budgets, but a search allows %s"
              .formatted(budget.size(), MAX_COUNTERS),
          "let several steps share one");
    }
    long affordable = counterBit(Move.FREE);
    var after = new int[budget.size()];
    for (int cost = 0; cost < after.length; cost++) {
      if (budget.get(cost) > 0) {
        affordable |= counterBit(cost);
        after[cost] = intern(decremented(budget, cost));
      }
    }
    return new Payments(affordable, after);
  }

  private static List<Integer> decremented(List<Integer> budget, int cost) {
    var rest = new ArrayList<>(budget);
    rest.set(cost, rest.get(cost) - 1);
    return rest;
  }

  public AppendOnlyTable savedTable() {
    return new SavedLists(budgets);
  }
}
