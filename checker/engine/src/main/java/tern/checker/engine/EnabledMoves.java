package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.WalkCache.Source;

/// Lists the steps that are enabled in a [Walker]'s current state, and notes why there may be none.
/// A walker reuses one instance for all its states. Not thread-safe.
final class EnabledMoves {
  private final List<EnabledMove> steps = new ArrayList<>();

  /// The walker's violations, which receive the fatal failure and the exceptions of the protocol.
  private final CurrentViolations violations;

  /// While the steps of a state are listed, the number of steps so far with each name.
  private int[] stepsByName = new int[0];

  private boolean hasFairStep;
  private boolean failed;
  private boolean outside;
  private @Nullable String failure;

  /// A copy of the steps of a state within the bound in which nothing fails or throws.
  record Snapshot(List<EnabledMove> steps, boolean hasFairStep) {}

  EnabledMoves(CurrentViolations violations) {
    this.violations = violations;
  }

  List<EnabledMove> steps() {
    return steps;
  }

  /// Whether a weakly fair step is enabled. Also true outside the bound, as such a state is not
  /// known to be stuck.
  boolean hasFairStep() {
    return hasFairStep;
  }

  /// Whether a fatal failure or an exception has left no step.
  boolean hasFailed() {
    return failed;
  }

  /// Returns the name of the violation that halts the whole system, or null.
  @Nullable String failure() {
    return failure;
  }

  /// Whether there is no step, although the state is within the bound and nothing has failed.
  boolean isDeadEnd() {
    return steps.isEmpty() && !failed && !outside;
  }

  /// Returns a copy of the steps, or null if the state is outside the bound or has a violation.
  @Nullable Snapshot snapshot() {
    boolean plain = !outside && violations.names().isEmpty();
    return plain ? new Snapshot(List.copyOf(steps), hasFairStep) : null;
  }

  void restore(Snapshot snapshot) {
    clear();
    steps.addAll(snapshot.steps);
    hasFairStep = snapshot.hasFairStep;
  }

  /// Removes all steps and violations.
  void clear() {
    steps.clear();
    violations.clear();
    hasFairStep = false;
    failed = false;
    outside = false;
    failure = null;
  }

  /// Replaces the steps and the violations with those of the state `cells`.
  void list(WalkCache<?, ?, ?, ?> walkCache, int[] cells) {
    clear();
    try {
      outside = isOutside(walkCache.cache, cells);
      if (outside) {
        hasFairStep = true;
        failure = walkCache.cache.failure(cells);
      } else {
        listMoves(walkCache, cells);
      }
      if (failure != null) {
        violations.add(failure);
      }
    } catch (Throwable e) {
      failure = violations.addOfProtocol(e);
    }
    // The counts must be zero again for the next state.
    steps.forEach(step -> stepsByName[step.name()] = 0);
    if (failure != null) {
      Arrays.fill(stepsByName, 0);
      steps.clear();
    }
    failed = steps.isEmpty() && !violations.names().isEmpty();
  }

  /// Whether a state is outside the bound, as it is taken to be if the bound throws.
  private boolean isOutside(TransitionCache<?, ?, ?, ?> cache, int[] cells) {
    try {
      return cache.isOutside(cells);
    } catch (Throwable e) {
      violations.addOfProtocol(e);
      return true;
    }
  }

  /// Lists the nodes' own moves, and then the deliveries from each channel.
  private void listMoves(WalkCache<?, ?, ?, ?> walkCache, int[] cells) {
    var cache = walkCache.cache;
    long affordable = cache.affordable(cells[cache.budgetPlace()]);
    for (int node = 0; node < cache.nodeCount(); node++) {
      var own = cache.moves(node, cells[node]);
      failure = own.failure();
      addAll(walkCache, own, Source.ofOwnMoves(node), affordable, cells);
      if (failure != null) {
        violations.clear(); // a step that cannot be taken throws nothing
        return;
      }
    }
    for (int link = 0; link < cache.links().size(); link++) {
      if (!cache.isEmpty(cells[cache.linkPlace(link)])) {
        int node = cache.links().get(link).to();
        var inbox = cache.inbox(link, cells[cache.linkPlace(link)]);
        for (int i = 0; i < inbox.deliverables().length; i++) {
          int deliverable = inbox.deliverables()[i];
          var source = new Source(node, link, cache.sender(link, deliverable), inbox.rests()[i]);
          addAll(
              walkCache, cache.receive(link, cells[node], deliverable), source, affordable, cells);
        }
      }
    }
  }

  /// Adds the moves from one call of the system. For a user's system, also sorts them.
  private void addAll(
      WalkCache<?, ?, ?, ?> walkCache,
      PackedMoves moves,
      Source source,
      long affordable,
      int[] cells) {
    if (moves.thrown() != null) {
      violations.add(moves.thrown());
    }
    int first = steps.size();
    addAffordable(walkCache, moves.fair(), /* fair= */ true, source, affordable);
    addAffordable(walkCache, moves.optional(), /* fair= */ false, source, affordable);
    if (walkCache.order != null) {
      removeIfToldThrows(walkCache.cache, first, cells);
      if (steps.size() > first + 1) {
        walkCache.order.sort(steps, first, cells);
      }
    }
  }

  private void addAffordable(
      WalkCache<?, ?, ?, ?> walkCache, int[] packed, boolean fair, Source source, long affordable) {
    for (int offset = 0; offset < packed.length; offset = PackedMoves.end(packed, offset)) {
      int cost = packed[offset + PackedMoves.COST];
      if (BudgetTable.canPay(cost, affordable)) {
        int event = packed[offset + PackedMoves.EVENT];
        int name = walkCache.name(event);
        if (name >= stepsByName.length) {
          stepsByName = Arrays.copyOf(stepsByName, 2 * name + 1);
        }
        int namesakes = stepsByName[name]++;
        var choice = walkCache.choice(source, event, namesakes, cost, fair);
        steps.add(
            new EnabledMove(
                choice,
                name,
                steps.size(),
                packed,
                offset,
                source.link(),
                source.sender(),
                source.rest()));
        hasFairStep |= fair;
      }
    }
  }

  /// Removes the steps, from the index `first` on, for which [NodeSystem#told] throws. The
  /// violation then belongs to the state before the step, as it does if [NodeSystem#moves] throws.
  private void removeIfToldThrows(TransitionCache<?, ?, ?, ?> cache, int first, int[] cells) {
    int index = first;
    while (index < steps.size()) {
      var step = steps.get(index);
      try {
        if (step.tellsAnyOf(cache.nodeCount())) {
          var unused = step.next(cache, cells); // calls NodeSystem.told
        }
        index++;
      } catch (Throwable e) {
        violations.addOfProtocol(e);
        stepsByName[step.name()]--;
        steps.remove(index);
      }
    }
  }
}
