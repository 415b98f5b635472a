package tern.engine.walk;

import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.moves.BudgetTable;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.Trigger;
import tern.engine.system.CurrentViolations;
import tern.engine.system.IdleSteps;
import tern.engine.system.Subject;

/// The steps that are enabled in one state of a [Walker], and why there may be none. They are
/// listed on demand. Not thread-safe.
final class EnabledMoves {
  /// The number of steps up to which scanning them for a name is faster than counting the names.
  private static final int FEW_STEPS = 128;

  private final WalkCache<?, ?, ?, ?> walkCache;
  private final TransitionCache<?, ?, ?, ?> cache;
  private final int[] cells;

  /// The violations of the state, which receive its fatal failure and the protocol's exceptions.
  final CurrentViolations violations = new CurrentViolations();

  private final boolean outside;
  private @Nullable String failure;

  /// The steps, or null until they are listed.
  private @Nullable List<EnabledMove> steps;

  /// While the steps are listed: the number of moves so far, whether enabled or not.
  private int listed;

  /// While the steps are listed: a bit for each name so far, by the lowest bits of its id.
  private long names;

  /// While more than [#FEW_STEPS] steps are listed: the number of steps with each name.
  private @Nullable Map<Integer, Integer> nameCounts;

  private boolean failed;

  /// Whether the protocol has thrown while the steps were listed.
  private boolean hasThrown;

  EnabledMoves(WalkCache<?, ?, ?, ?> walkCache, int[] cells) {
    this.walkCache = walkCache;
    this.cache = walkCache.cache;
    this.cells = cells;
    this.outside = isOutside();
    try {
      failure = walkCache.failure(cells);
      if (failure != null) {
        violations.add(failure);
      }
    } catch (Throwable e) {
      failure = violations.addOfProtocol(e);
    }
    if (outside || failure != null) {
      steps = List.of();
      failed = !violations.names().isEmpty();
    }
  }

  /// Whether the state is outside the bound, as it is taken to be if the bound throws.
  private boolean isOutside() {
    try {
      return cache.isOutside(cells);
    } catch (Throwable e) {
      violations.addOfProtocol(e);
      return true;
    }
  }

  List<EnabledMove> steps() {
    if (steps == null) {
      int violationsBefore = violations.names().size();
      var all = new ArrayList<EnabledMove>();
      try {
        listInto(all);
      } catch (Throwable e) {
        failure = violations.addOfProtocol(e);
        all.clear();
      }
      hasThrown = violations.names().size() > violationsBefore;
      failed = all.isEmpty() && hasThrown;
      steps = all;
    }
    return steps;
  }

  /// Whether a weakly fair step is enabled. Also true outside the bound, as such a state is not
  /// known to be stuck.
  ///
  /// @param preferred the sources to ask first, because a search will need their moves anyway
  boolean hasFairStep(LongPredicate preferred) {
    return outside
        || findFair(preferred, step -> true) != null
        || findFair(source -> true, step -> true) != null;
  }

  /// Whether a fatal failure or an exception is known to have left no step.
  boolean hasFailed() {
    return failed;
  }

  /// Returns the name of the violation that halts the whole system, or null.
  @Nullable String failure() {
    return failure;
  }

  /// Whether every step, if any, is idle, although the state is within the bound and nothing has
  /// failed.
  boolean isDeadEnd(IdleSteps rule) {
    for (var step : steps()) {
      if (!rule.isIdle(
          cache.event(step.event()), () -> Arrays.equals(cells, step.next(cache, cells)))) {
        return false;
      }
    }
    return !failed && !hasThrown && !outside;
  }

  /// Whether every step, if any, is known to change nothing, although the state is within the bound
  /// and nothing has failed.
  boolean isEnd() {
    for (var step : steps()) {
      if (!step.stutters(cache.nodeCount(), cells)) {
        return false;
      }
    }
    return !failed && !hasThrown && !outside;
  }

  /// Returns the first weakly fair step that passes two tests, or null. Deliveries come first.
  ///
  /// @param bySource tests the step's [source][CachedMove#source]
  @Nullable EnabledMove findFair(LongPredicate bySource, Predicate<EnabledMove> byStep) {
    if (steps == null && walkCache.moves.isLazy()) {
      try {
        return findUnlisted(bySource, byStep);
      } catch (Throwable e) {
        CurrentViolations.requireViolation(e); // otherwise, listing the steps records it
      }
    }
    for (boolean receives : new boolean[] {true, false}) {
      for (var step : steps()) {
        if (receives == (step.move().link() != Trigger.NO_LINK)
            && step.choice().owed()
            && bySource.test(step.move().source())
            && byStep.test(step)) {
          return step;
        }
      }
    }
    return null;
  }

  /// Like [#findFair], but asks the system only for the moves that come before the result.
  private @Nullable EnabledMove findUnlisted(
      LongPredicate bySource, Predicate<EnabledMove> byStep) {
    EnabledMove found = null;
    for (int link = 0; link < cache.links().size() && found == null; link++) {
      if (cache.isEmpty(cells[cache.linkPlace(link)])) {
        continue;
      }
      var inbox = cache.inbox(link, cells[cache.linkPlace(link)]);
      int value = cells[cache.links().get(link).to()];
      for (int i = 0; i < inbox.deliverables().length && found == null; i++) {
        int deliverable = inbox.deliverables()[i];
        if (bySource.test(walkCache.moves.source(link, deliverable))) {
          var moves = walkCache.moves.receive(link, value, deliverable);
          found = firstFair(moves, inbox.rests()[i], bySource, byStep);
        }
      }
    }
    for (int node = 0; node < cache.nodeCount() && found == null; node++) {
      found = firstFair(walkCache.moves.fair(node, cells[node]), /* rest= */ 0, bySource, byStep);
    }
    return found;
  }

  private @Nullable EnabledMove firstFair(
      MoveCache.Moves moves, int rest, LongPredicate bySource, Predicate<EnabledMove> byStep) {
    for (int i = 0; i < moves.all().size(); i++) {
      var move = moves.all().get(i);
      if (move.choice.owed() && isAffordable(move) && bySource.test(move.source())) {
        var step = new EnabledMove(move.choice, move, /* listed= */ 0, rest);
        if (byStep.test(step)) {
          return step;
        }
      }
    }
    return null;
  }

  private boolean isAffordable(CachedMove move) {
    int cost = move.choice.cost();
    return cost == Move.FREE
        || BudgetTable.canPay(cost, cache.affordable(cells[cache.budgetPlace()]));
  }

  /// Lists the nodes' own moves, and then the deliveries from each channel.
  private void listInto(List<EnabledMove> all) {
    for (int node = 0; node < cache.nodeCount(); node++) {
      add(walkCache.moves.own(node, cells[node]), /* rest= */ 0, all);
    }
    for (int link = 0; link < cache.links().size(); link++) {
      if (!cache.isEmpty(cells[cache.linkPlace(link)])) {
        int value = cells[cache.links().get(link).to()];
        var inbox = cache.inbox(link, cells[cache.linkPlace(link)]);
        for (int i = 0; i < inbox.deliverables().length; i++) {
          add(walkCache.moves.receive(link, value, inbox.deliverables()[i]), inbox.rests()[i], all);
        }
      }
    }
  }

  /// Adds the enabled moves from one call of the system.
  private void add(MoveCache.Moves moves, int rest, List<EnabledMove> all) {
    if (moves.thrown() != null) {
      violations.add(moves.thrown());
    }
    int first = all.size();
    for (int i = 0; i < moves.all().size(); i++) {
      var move = moves.all().get(i);
      if (isAffordable(move)) {
        var step = new EnabledMove(uniqueChoice(move, all), move, listed + move.position, rest);
        if (walkCache.order == null || !toldThrows(step)) {
          all.add(step);
          if (nameCounts != null) {
            nameCounts.merge(move.name, 1, Integer::sum);
          }
        }
      }
    }
    listed += moves.all().size();
    if (walkCache.order != null && all.size() > first + 1) {
      walkCache.order.sortOutcomes(all, first, cells);
    }
  }

  /// Returns the description of a move, with a name that none of the `earlier` steps has.
  private Subject.Choice uniqueChoice(CachedMove move, List<EnabledMove> earlier) {
    int namesakes = earlier.size() > FEW_STEPS ? amongMany(move, earlier) : amongFew(move, earlier);
    return namesakes == 0 ? move.choice : walkCache.variant(move, namesakes);
  }

  private int amongFew(CachedMove move, List<EnabledMove> earlier) {
    long bit = 1L << move.name; // the shift wraps at 64 bits
    int namesakes = 0;
    for (int i = 0; (names & bit) != 0 && i < earlier.size(); i++) {
      namesakes += earlier.get(i).name() == move.name ? 1 : 0;
    }
    names |= bit;
    return namesakes;
  }

  private int amongMany(CachedMove move, List<EnabledMove> earlier) {
    if (nameCounts == null) {
      nameCounts = earlier.stream().collect(toMap(EnabledMove::name, it -> 1, Integer::sum));
    }
    return nameCounts.getOrDefault(move.name, 0);
  }

  /// Whether `NodeSystem.told` throws in a step. The violation then belongs to the state before the
  /// step, as it does if `NodeSystem.moves` throws.
  private boolean toldThrows(EnabledMove step) {
    try {
      if (step.tellsAnyOf(cache.nodeCount())) {
        var _ = step.next(cache, cells);
      }
      return false;
    } catch (Throwable e) {
      violations.addOfProtocol(e);
      return true;
    }
  }
}
