package tern.tla.referee;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.tla.tlc.NamedStep;

/// The calls and choices with which TLC has described a step, by the evaluator's routes to that
/// step. The same routes pass the same calls and choices in every state. Not thread-safe.
final class LearntNames {
  private static final int MAX_SIZE = 100_000;

  private final Set<String> helpers;
  private final Map<Key, List<NamedStep>> known = new HashMap<>();

  private record Key(ActionCall action, List<List<Object>> routes, boolean changesNothing) {
    Key(Value from, Transition step, List<List<Object>> routes) {
      this(step.action(), routes, step.next().equals(from));
    }
  }

  /// Creates an empty table.
  ///
  /// @param helpers the operators whose arguments do not matter to the caller
  LearntNames(Set<String> helpers) {
    this.helpers = helpers;
  }

  /// Returns the evaluator's steps from a state as TLC would describe them. Empty if one is new.
  Optional<List<NamedStep>> name(Value from, Map<Transition, List<List<Object>>> steps) {
    var named = new ArrayList<NamedStep>();
    for (var entry : steps.entrySet()) {
      var step = entry.getKey();
      var earlier = known.get(new Key(from, step, entry.getValue()));
      if (earlier == null) {
        return Optional.empty();
      }
      for (var it : earlier) {
        named.add(
            new NamedStep(it.name(), it.choices(), step.next(), !step.isCutOff(), it.stutters()));
      }
    }
    return Optional.of(named);
  }

  /// Learns from TLC's steps in a state. Returns false if the evaluator has other steps or names.
  boolean learn(Value from, Map<Transition, List<List<Object>>> steps, List<NamedStep> ofTlc) {
    var byStep = ofTlc.stream().collect(groupingBy(Transition::of));
    if (!byStep.keySet().equals(steps.keySet())) {
      return false;
    }
    if (known.size() > MAX_SIZE) {
      known.clear();
    }
    byStep.forEach((step, named) -> {
      if (named.stream().allMatch(this::followsFromAction)) {
        var withoutStates = named.stream().map(it -> it.withState(Value.of(false))).toList();
        known.put(new Key(from, step, steps.getOrDefault(step, List.of())), withoutStates);
      }
    });
    return true;
  }

  /// Whether no call has an argument that could differ in another step with this action.
  private boolean followsFromAction(NamedStep step) {
    return step.calls().stream()
        .filter(it -> !helpers.contains(it.name()))
        .allMatch(it -> step.action().parameters().containsAll(it.parameters()));
  }
}
