package tern.ceph.model.invariants;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tern.checker.value.Bool;
import tern.checker.value.Value;
import tern.tla.tlc.SpecService;
import tern.tla.wire.Condition;

/// Notes which [Condition]s of one invariant have arisen, as TLC evaluates it. Thread-safe.
///
/// TLC's answer for a masked state, with the conditions, applies to every state that looks the
/// same. Once every condition has arisen, TLC is no longer asked for them.
final class ConditionWatch {
  private static final Comparator<Condition> BY_PLACE =
      Comparator.<Condition, String>comparing(it -> it.spot().module())
          .thenComparingInt(it -> it.spot().line())
          .thenComparingInt(it -> it.spot().column())
          .thenComparing(Condition::toString);

  private final String invariant;
  private final Set<String> modules;
  private final Map<Condition, Boolean> arisen = new HashMap<>();
  private volatile boolean isOpen;

  /// Begins to watch the conditions that are written in these modules.
  ConditionWatch(String invariant, Set<String> modules) {
    this.invariant = invariant;
    this.modules = modules;
    this.isOpen = !modules.isEmpty();
  }

  /// Whether another state could show a further condition to arise.
  boolean isOpen() {
    return isOpen;
  }

  /// Has TLC evaluate the invariant in a masked state, together with its conditions. Empty if the
  /// watch is closed, or the evaluation fails.
  ///
  /// This is optional work, since a condition may lie behind a guard of the invariant. If TLC hangs
  /// or exits, it is closed, and so is the watch.
  Optional<SpecService.Probed> probe(SpecService tlc, Value state) {
    if (!isOpen) {
      return Optional.empty();
    }
    var answer = tlc.awaitOptional(tlc.valueInPartial(invariant, state, modules));
    if (answer.isEmpty() && !tlc.isRunning()) {
      add(Map.of());
    }
    answer.filter(it -> it.value().equals(Bool.TRUE)).ifPresent(it -> add(it.conditions()));
    return answer;
  }

  private synchronized void add(Map<Condition, Boolean> conditions) {
    if (isOpen) {
      if (conditions.isEmpty()) { // the invariant has none, or nothing is known about them
        arisen.clear();
      }
      conditions.forEach((it, arose) -> arisen.merge(it, arose, Boolean::logicalOr));
      isOpen = arisen.containsValue(false);
    }
  }

  /// Returns the conditions that have not arisen, apart from those that another of them guards.
  synchronized List<Condition> missing() {
    return arisen.entrySet().stream()
        .filter(it -> !it.getValue() && it.getKey().kind() != Condition.Kind.UNREMARKABLE)
        .map(Map.Entry::getKey)
        .sorted(BY_PLACE)
        .toList();
  }
}
