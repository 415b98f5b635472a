package tern.checker.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Names the spec's steps as a class does. A step that calls several actions, such as a process and
/// its label, may have the name of any one of them. The class must choose the same one in every
/// step that calls the same actions.
final class StepNames {
  /// For each chain of actions, the positions that have matched the class in every step so far.
  private final Map<List<Signature>, List<Integer>> choices = new HashMap<>();

  /// The actions that the class has taken so far.
  private final Set<Signature> classActions = new HashSet<>();

  /// The actions that have been the main one of a step. As a helper, such an action gives no name.
  private final Set<Signature> mainActions = new HashSet<>();

  private record Signature(String name, int arity) {
    Signature(ActionCall call) {
      this(call.name(), call.parameters().size());
    }
  }

  /// Returns the spec's steps from one state, in TLC's order and without their chains. A step that
  /// the class lacks gets the name that the class would most likely give it.
  ///
  /// @param ours the class's steps from the same state
  List<TraceStep> of(List<TraceStep> spec, Set<TraceStep> ours) {
    ours.forEach(step -> classActions.add(new Signature(step.action())));
    if (spec.stream().allMatch(step -> step.chains().isEmpty())) {
      return spec;
    }
    spec.forEach(
        step -> step.chains().forEach(it -> mainActions.add(new Signature(it.mainCall()))));
    var branches = new LinkedHashSet<List<TraceStep>>();
    for (var step : spec) {
      if (step.chains().isEmpty()) {
        branches.add(List.of(step));
      }
      step.chains().forEach(chain -> branches.add(names(chain, step.state(), ours)));
    }
    // A branch accounts for only one step of the class, if possible one that no other does.
    var taken = new HashSet<TraceStep>();
    branches.stream().filter(names -> names.size() == 1).forEach(taken::addAll);
    var named = new LinkedHashSet<TraceStep>();
    for (var names : branches) {
      var name = names.stream().filter(it -> !taken.contains(it)).findFirst();
      name.ifPresent(taken::add);
      named.add(name.orElse(names.getFirst()));
    }
    // TLC counts a step once for each branch that allows it, and so does the certificate.
    var steps = new ArrayList<>(named);
    while (steps.size() < spec.size()) {
      steps.add(steps.getLast());
    }
    return steps;
  }

  /// Returns the class's steps that a branch may stand for, or else the step that the class lacks.
  private List<TraceStep> names(CallChain chain, Value next, Set<TraceStep> ours) {
    var calls = new ArrayList<>(chain.calls());
    calls
        .subList(chain.main() + 1, calls.size())
        .removeIf(it -> mainActions.contains(new Signature(it)));
    var key = calls.stream().map(Signature::new).toList();
    var steps = calls.stream().map(call -> new TraceStep(call, next)).toList();
    var chosen = choices.get(key);
    var open = chosen != null ? chosen.stream() : IntStream.range(0, calls.size()).boxed();
    var matching = open.filter(i -> ours.contains(steps.get(i))).toList();
    if (matching.isEmpty()) {
      return List.of(steps.get(chosen != null ? chosen.getFirst() : likeliest(key, chain.main())));
    }
    choices.put(key, matching);
    return matching.stream().map(steps::get).toList();
  }

  /// Returns the index of the main call if the class has that action, or else of the first call
  /// that it has, or else of the main call.
  private int likeliest(List<Signature> calls, int main) {
    return IntStream.concat(IntStream.of(main), IntStream.range(0, calls.size()))
        .filter(i -> classActions.contains(calls.get(i)))
        .findFirst()
        .orElse(main);
  }
}
