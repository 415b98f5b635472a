package tern.engine.fuzz;

import static tern.engine.reflect.Shape.mix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.engine.reflect.Shape;
import tern.engine.store.PairTable;
import tern.engine.walk.WalkerView;

/// The states from which a [HoldSearch] resumes.
///
/// States that are equal [without counters][Shape#fine] form a *cell*. A state is kept if no other
/// of its cell has as much budget left. When no such state is left to expand, those that differ
/// only in counters are kept too, since terms and sequence numbers may be all that matters.
///
/// Work is shared among *strata*, by the number of holds and the debt, and within a stratum among
/// the sets of held actions.
final class RestingStates {
  /// The weight of each stratum: no hold; one hold at low, medium and high debt; more holds.
  private static final double[] WEIGHTS = {3, 4, 2, 1, 2, 1, 0.5};

  private static final int LOW_DEBT_PER_HOLD = 2;
  private static final int MEDIUM_DEBT = 8;

  // The two ways to use a state, and their weights.
  private static final int EXPAND = 0;
  private static final int SAMPLE = 1;
  private static final double[] USE_WEIGHTS = {2, 3};

  /// The work of a visit apart from its steps.
  private static final int VISIT_COST = 3;

  // The numbers of random candidates of which a draw takes the least used.
  private static final int GROUP_CONTESTANTS = 6;
  private static final int STATE_CONTESTANTS = 4;

  /// A [source][tern.engine.walk.CachedMove#source] whose steps are held back.
  ///
  /// @param link its channel, or a negative number for a node's own moves
  record Hold(long source, int link) {}

  /// A state with its holds.
  record Point(Corpus.Entry position, List<Hold> holds) {}

  /// A resting state.
  static final class Rest {
    final Point point;
    final int debt;

    /// The sum of the remaining budget.
    private final long budgetLeft;

    private int draws;

    private Rest(Point point, int debt, long budgetLeft) {
      this.point = point;
      this.debt = debt;
      this.budgetLeft = budgetLeft;
    }
  }

  /// A cell, with the debt of its first state and the budgets of those that were kept for them.
  private record Cell(int debt, List<List<Integer>> budgets) {}

  /// The states of one stratum that hold the same actions.
  private static final class Group {
    final List<Rest> states = new ArrayList<>();
    final Queue<Rest> unexpanded =
        new PriorityQueue<>(Comparator.comparingLong(it -> -it.budgetLeft));

    /// The work so far, by the way of use.
    final long[] work = new long[USE_WEIGHTS.length];
  }

  /// The groups of a stratum, and those among them that have a state to expand.
  private record Stratum(List<Group> all, List<Group> open) {
    List<Group> groups(int use) {
      return use == EXPAND ? open : all;
    }
  }

  private final WalkerView view;
  private final SplittableRandom random;
  private final Map<Long, Cell> cells = new HashMap<>();
  private final Map<Long, Group> groups = new HashMap<>();

  /// The exact hashes of the states that were kept.
  private final PairTable kept = new PairTable();

  private final List<Stratum> strata =
      Stream.generate(() -> new Stratum(new ArrayList<>(), new ArrayList<>()))
          .limit(WEIGHTS.length)
          .toList();
  private final Shares uses = new Shares(USE_WEIGHTS);
  private final List<Shares> strataByUse = List.of(new Shares(WEIGHTS), new Shares(WEIGHTS));
  private int states;

  RestingStates(WalkerView view, SplittableRandom random) {
    this.view = view;
    this.random = random;
  }

  /// Whether a debt shows that nobody waits for what is held.
  static boolean isLow(int debt, int holds) {
    return debt <= LOW_DEBT_PER_HOLD * holds;
  }

  boolean isEmpty() {
    return groups.isEmpty();
  }

  /// Returns the number of states and cells in memory.
  int size() {
    return states + cells.size();
  }

  /// Adds the walker's current state, if it is worth keeping, and returns its debt.
  ///
  /// @param heldActions a hash of the actions that the state holds
  /// @param debt measures the debt, and returns to the state
  int add(Point point, long heldActions, IntSupplier debt) {
    int holds = point.holds().size();
    long key = hash(point, Shape::fine);
    var cell = cells.get(key);
    if (cell == null) {
      cell = new Cell(holds == 0 ? 0 : debt.getAsInt(), new ArrayList<>(1));
      cells.put(key, cell);
    }
    int index = stratum(holds, cell.debt);
    var stratum = strata.get(index);
    var budget = view.budget();
    boolean isCovered = cell.budgets.stream().anyMatch(it -> covers(it, budget));
    if (isCovered && !stratum.open.isEmpty()) {
      return cell.debt;
    }
    int keptBefore = kept.size();
    var _ = kept.intern(hash(point, Shape::exact));
    if (!isCovered) {
      cell.budgets.add(budget);
    }
    if (!isCovered || kept.size() > keptBefore) {
      var group = groups.computeIfAbsent(mix(heldActions, index), absent -> new Group());
      long budgetLeft = budget.stream().mapToLong(it -> it).sum();
      addTo(group, stratum, new Rest(point, cell.debt, budgetLeft));
    }
    return cell.debt;
  }

  private void addTo(Group group, Stratum stratum, Rest rest) {
    states++;
    if (group.states.isEmpty()) {
      stratum.all.add(group);
    }
    if (group.unexpanded.isEmpty()) {
      stratum.open.add(group);
    }
    group.states.add(rest);
    group.unexpanded.add(rest);
  }

  /// Returns a hash of the nodes, the messages and the holds of the walker's current state.
  private long hash(Point point, ToLongFunction<Shape> ofShape) {
    long hash = view.hash(ofShape);
    for (var hold : point.holds()) { // the source of a single message depends on its counters
      hash += mix(0, hold.link() < 0 ? hold.source() : hold.link());
    }
    return hash;
  }

  private static int stratum(int holds, int debt) {
    if (holds == 0) {
      return 0;
    }
    int byDebt = isLow(debt, holds) ? 0 : debt <= MEDIUM_DEBT ? 1 : 2;
    return (holds == 1 ? 1 : 4) + byDebt;
  }

  private static boolean covers(List<Integer> budget, List<Integer> other) {
    return IntStream.range(0, budget.size()).allMatch(i -> budget.get(i) >= other.get(i));
  }

  /// Passes a state to one of two functions, and counts its work.
  ///
  /// @param expand receives each state once, first those with the most budget left
  /// @param sample receives a random state, preferably one with much budget and few draws
  /// @param events returns the number of steps so far
  void visit(Consumer<Rest> expand, Consumer<Rest> sample, LongSupplier events) {
    int due = uses.next(_ -> true);
    int use = strata.stream().allMatch(it -> it.groups(due).isEmpty()) ? SAMPLE : due;
    int index = strataByUse.get(use).next(it -> !strata.get(it).groups(use).isEmpty());
    var stratum = strata.get(index);
    var group =
        least(
            GROUP_CONTESTANTS,
            () -> any(stratum.groups(use)),
            it -> it.work[use] / (use == EXPAND ? 1 : Math.sqrt(it.states.size())));
    long before = events.getAsLong();
    if (use == EXPAND) {
      var rest = group.unexpanded.remove();
      if (group.unexpanded.isEmpty()) {
        stratum.open.remove(group);
      }
      expand.accept(rest);
    } else {
      sample.accept(draw(group));
    }
    long cost = events.getAsLong() - before + VISIT_COST;
    uses.charge(due, (double) cost);
    strataByUse.get(use).charge(index, (double) cost);
    group.work[use] += cost;
  }

  /// Draws a state. Each unit of budget that it has spent counts like twice as many draws.
  private Rest draw(Group group) {
    var rest =
        least(
            STATE_CONTESTANTS,
            () -> any(group.states),
            it -> StrictMath.log(it.draws + 1.0) / StrictMath.log(2) - it.budgetLeft);
    rest.draws++;
    return rest;
  }

  private static <T> T least(int contestants, Supplier<T> source, ToDoubleFunction<T> score) {
    var best = source.get();
    for (int i = 1; i < contestants; i++) {
      var other = source.get();
      best = score.applyAsDouble(other) < score.applyAsDouble(best) ? other : best;
    }
    return best;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
