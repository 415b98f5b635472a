package tern.checker.conform;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.checker.value.Value;

/// Pairs the spec's steps from a state with the Java side's, and counts the spec's steps.
///
/// A step that only the Java side has is excused in two cases: it leaves the class's own bound, or
/// the spec has the very same step and one of its constraints has cut it off. A step of the spec
/// that leaves that bound is a difference, or else the first case could hide a step into a state of
/// the compared graph.
final class StepMatcher<E> {
  /// The action that every step has in a comparison without names.
  private static final ActionCall UNNAMED = new ActionCall("", List.of());

  private final AllowedDifferences allowed;
  private final StepNames names = new StepNames();
  private final SortedMap<String, Long> specActions = new TreeMap<>();
  private long repeated;

  /// The result for one state.
  ///
  /// @param shared the Java side's steps that the spec has too, in TLC's order, each under the name
  ///   and successor by which it was compared
  /// @param extra the steps that only one side allows
  record Match<E>(
      Map<TraceStep, JavaGraph.Edge<E>> shared, Unmatched unmatched, List<ExtraStep> extra) {}

  StepMatcher(AllowedDifferences allowed) {
    this.allowed = allowed;
  }

  /// Pairs the spec's steps from a state (`theirs`) with the Java side's (`edges`).
  Match<E> match(Value state, List<TraceStep> theirs, List<JavaGraph.Edge<E>> edges) {
    var ours = new LinkedHashMap<TraceStep, JavaGraph.Edge<E>>();
    edges.stream()
        .filter(edge -> isCompared(state, edge.step()))
        .forEach(edge -> ours.putIfAbsent(key(edge.step()), edge));
    var spec = countDistinct(named(state, theirs, ours.keySet()));
    var shared = new LinkedHashMap<TraceStep, JavaGraph.Edge<E>>();
    var onlySpec = new ArrayList<TraceStep>();
    spec.forEach((key, step) -> {
      var edge = ours.get(key);
      if (edge == null || allowed.isOutside(edge.target())) {
        onlySpec.add(step);
      } else {
        shared.put(key, edge);
      }
    });
    var onlyOurs = unexcused(state, ours, shared.keySet());
    var onlyKernel = onlyOurs.values().stream().map(JavaGraph.Edge::step).toList();
    boolean outside = onlySpec.stream().map(this::key).anyMatch(ours::containsKey);
    var unmatched = new Unmatched(onlySpec, onlyKernel, outside);
    if (onlySpec.isEmpty() && onlyKernel.isEmpty()) {
      return new Match<>(shared, unmatched, List.of());
    }
    var extra = new ArrayList<ExtraStep>();
    if (allowed.comparesNames()) {
      var compared = new LinkedHashSet<>(ours.keySet());
      compared.removeIf(step -> !shared.containsKey(step) && !onlyOurs.containsKey(step));
      extra.addAll(StepComparison.extraSteps(spec.keySet(), compared));
    } else {
      onlySpec.forEach(step -> extra.add(unnamed(Side.SPEC, state, step)));
      onlyKernel.forEach(step -> extra.add(unnamed(Side.KERNEL, state, step)));
    }
    return new Match<>(shared, unmatched, extra);
  }

  /// Returns the Java side's steps that are neither shared with the spec, nor beyond a bound.
  private Map<TraceStep, JavaGraph.Edge<E>> unexcused(
      Value state, Map<TraceStep, JavaGraph.Edge<E>> ours, Set<TraceStep> shared) {
    var rest = new LinkedHashMap<>(ours);
    rest.keySet().removeAll(shared);
    rest.values().removeIf(edge -> allowed.isOutside(edge.target()));
    if (!rest.isEmpty()) {
      named(state, allowed.unconstrainedSteps(), ours.keySet())
          .forEach(step -> rest.remove(key(step)));
    }
    return rest;
  }

  private static ExtraStep unnamed(Side side, Value state, TraceStep step) {
    return new ExtraStep(side, step.action(), null, Diff.between(state, step.state()));
  }

  /// Returns the spec's steps that count, under the names that the Java side uses.
  private List<TraceStep> named(Value state, List<TraceStep> spec, Set<TraceStep> ours) {
    return allowed.comparesNames()
        ? names.of(spec, ours)
        : spec.stream().filter(step -> isCompared(state, step)).map(TraceStep::innermost).toList();
  }

  /// Returns the steps that count, in the form in which they are compared.
  Set<TraceStep> keys(Value state, List<TraceStep> steps) {
    return Set.copyOf(steps.stream().filter(it -> isCompared(state, it)).map(this::key).toList());
  }

  /// Whether a step is compared. Without names, a step that changes nothing is not.
  private boolean isCompared(Value state, TraceStep step) {
    return allowed.comparesNames() || !step.state().equals(state);
  }

  private TraceStep key(TraceStep step) {
    return allowed.comparesNames() ? step : new TraceStep(UNNAMED, step.state());
  }

  /// Removes the duplicates from the spec's steps, keeping their order, and counts both kinds.
  private Map<TraceStep, TraceStep> countDistinct(List<TraceStep> steps) {
    var distinct = new LinkedHashMap<TraceStep, TraceStep>();
    for (var step : steps) {
      if (distinct.putIfAbsent(key(step), step) == null) {
        specActions.merge(step.action().name(), 1L, Long::sum);
      } else {
        repeated++;
      }
    }
    return distinct;
  }

  SortedMap<String, Long> specActions() {
    return specActions;
  }

  /// Returns the number of the spec's steps that were duplicates.
  long repeated() {
    return repeated;
  }
}
