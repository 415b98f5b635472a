package tern.checker.conform;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.SampledAnswers;
import tern.tla.referee.Transition;

/// The steps and the violations of the states of a spec that a [Refines] has asked about last.
final class CachedSpec {
  /// The number of states and steps that the cache holds.
  private static final int MAX_SIZE = 300_000;

  final SpecEvaluator tlc;
  private final SampledAnswers answers;
  private final List<String> invariants;
  private final boolean hasStepProperties;

  /// The entries, of which the one that was used last comes last.
  private final LinkedHashMap<Value, Entry> entries =
      new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

  private int size;
  private long evaluations;

  private static final class Entry {
    @Nullable List<Transition> steps;

    /// The properties that are violated on arrival from each state, as far as that matters.
    final Map<Optional<Value>, List<String>> violated = new HashMap<>(2);

    int size() {
      return 1 + violated.size() + (steps == null ? 0 : steps.size());
    }
  }

  CachedSpec(SpecEvaluator tlc, SampledAnswers answers) {
    this.tlc = tlc;
    this.answers = answers;
    this.invariants = tlc.invariants();
    this.hasStepProperties = !tlc.safetyProperties().isEmpty();
  }

  /// Returns the number of times that the steps of a state were not in the cache.
  long evaluations() {
    return evaluations;
  }

  private Entry entry(Value state) {
    while (size > MAX_SIZE) {
      size -= entries.pollFirstEntry().getValue().size();
    }
    return entries.computeIfAbsent(
        state,
        _ -> {
          size++;
          return new Entry();
        });
  }

  /// Returns the steps from a state, beginning with those that no constraint cuts off.
  List<Transition> steps(Value state) {
    var entry = entry(state);
    if (entry.steps == null) {
      evaluations++;
      entry.steps =
          answers.transitions(state).stream()
              .distinct()
              .sorted(Comparator.comparing(Transition::isCutOff))
              .toList();
      size += entry.steps.size();
    }
    return entry.steps;
  }

  /// Returns the invariants and safety properties that a step violates, or without `from` an
  /// initial state.
  List<String> violated(@Nullable Value from, Value to) {
    if (invariants.isEmpty() && !hasStepProperties) {
      return List.of();
    }
    return entry(to)
        .violated
        .computeIfAbsent(
            Optional.ofNullable(hasStepProperties ? from : null),
            _ -> {
              var names = new ArrayList<>(answers.violatedBy(from, to));
              var truths = answers.values(invariants, List.of(to)).getFirst().iterator();
              invariants.stream()
                  .filter(_ -> !truths.next().equals(Value.of(true)))
                  .forEach(names::add);
              size++;
              return List.copyOf(names);
            });
  }

  /// Has TLC recompute the states on which a failure rests.
  void confirm(Collection<Value> states) {
    var _ = answers.confirm(states);
  }

  /// Returns some states, and those that up to `depth` steps lead to, as far as that is quick.
  Stream<Value> around(List<Value> states, int depth) {
    var found = new LinkedHashSet<>(states);
    var level = states;
    for (int i = 0; i < depth && found.size() < 2_000; i++) {
      var next = level.stream().flatMap(it -> steps(it).stream()).filter(it -> !it.isCutOff());
      level = next.map(Transition::next).filter(found::add).toList();
    }
    return found.stream();
  }
}
