package tern.checker.conform;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.Witnesses.Visit;
import tern.checker.value.Fn;
import tern.checker.value.Value;
import tern.engine.text.Text;
import tern.engine.verdict.Skips;

/// The ways in which a spec has explained a protocol's steps, and the things that it has offered in
/// vain.
final class RefinementTally {
  private final CachedSpec spec;
  private final SortedSet<String> hidden = new TreeSet<>();
  private final SortedSet<String> sequences = new TreeSet<>();

  /// For each action, the variables that it has changed in an explanation, by their positions.
  private final Map<String, BitSet> changed = new HashMap<>();

  /// The same for all steps from the states of the explanations.
  private final SortedMap<String, BitSet> offered = new TreeMap<>();

  /// The actions that could change a mapped value in a state in which the protocol has no step.
  private final SortedSet<String> possibleAtRest = new TreeSet<>();

  private long steps;
  private long cutOff;

  RefinementTally(CachedSpec spec) {
    this.spec = spec;
  }

  /// Counts an explained state.
  void add(Visit visit, SpecPath explanation, boolean isAtRest) {
    steps += visit.position > 0 ? 1 : 0;
    cutOff += explanation.isOutside ? 1 : 0;
    hidden.addAll(visit.pattern.hidden());
    var names = new ArrayList<String>();
    for (var path : explanation.since(visit.position)) {
      if (path.before != null && path.action != null) {
        names.add(path.action.name());
        addSteps(path.before.state, path.state);
      }
    }
    if (names.size() > 1) {
      sequences.add(String.join(" + ", names));
    }
    if (isAtRest && !explanation.isOutside) {
      addSteps(explanation.state, /* taken= */ null);
      spec.steps(explanation.state).stream()
          .filter(it -> !it.isCutOff() && visit.pattern.distance(it.next()) > 0)
          .forEach(it -> possibleAtRest.add(it.action().name()));
    }
  }

  /// Notes the steps from a state. Each action that leads to `taken` could explain that step.
  private void addSteps(Value from, @Nullable Value taken) {
    for (var step : spec.steps(from)) {
      var name = step.action().name();
      addChanges(from, step.next(), offered.computeIfAbsent(name, _ -> new BitSet()));
      if (step.next().equals(taken)) {
        addChanges(from, step.next(), changed.computeIfAbsent(name, _ -> new BitSet()));
      }
    }
  }

  private static void addChanges(Value from, Value to, BitSet variables) {
    var before = ((Fn) from).values();
    var after = ((Fn) to).values();
    for (int i = variables.nextClearBit(0); i < before.size(); i = variables.nextClearBit(i + 1)) {
      variables.set(i, !before.get(i).equals(after.get(i)));
    }
  }

  /// Returns the actions that explain no step. One that has only ever left the state unchanged,
  /// such as `Terminating`, has nothing to explain.
  List<String> unusedActions() {
    return spec.tlc.service().listedActions().stream()
        .filter(it -> !changed.containsKey(it) && !new BitSet().equals(offered.get(it)))
        .sorted()
        .toList();
  }

  /// Returns the result of a pass.
  ///
  /// @param others the notes that come from elsewhere
  Refines.Result result(Skips skips, List<String> others) {
    var notes = new ArrayList<String>();
    var variables = spec.tlc.service().variables();
    offered.forEach((action, all) -> {
      var own = changed.get(action);
      var missed =
          all.stream().filter(it -> own != null && !own.get(it)).mapToObj(variables::get).toList();
      if (!missed.isEmpty() && !skips.covers(action)) {
        notes.add(
            "%s can change %s, but has done so in no explanation"
                .formatted(action, String.join(", ", missed)));
      }
    });
    var possible = possibleAtRest.stream().filter(it -> !skips.covers(it)).toList();
    if (!possible.isEmpty()) {
      notes.add(
          "where the class has no step, the spec can go on with " + String.join(", ", possible));
    }
    if (cutOff > 0) {
      notes.add(
          "nothing was checked after the %s that left the spec's constraints"
              .formatted(Text.count(cutOff, "step")));
    }
    notes.addAll(others);
    return new Refines.Result(
        steps, List.copyOf(hidden), List.copyOf(sequences), List.copyOf(notes));
  }
}
