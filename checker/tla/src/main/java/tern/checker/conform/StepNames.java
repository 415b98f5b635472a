package tern.checker.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Names the spec's steps as a class does. A step that calls several actions, such as a process and
/// its label, may have the name of any of them. The class must choose the same one in every step
/// that calls the same actions.
final class StepNames {
  /// For each chain of actions, the positions that have matched the class in every step so far.
  private final Map<List<Signature>, List<Integer>> choices = new HashMap<>();

  private final Set<Signature> events = new HashSet<>();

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
    ours.forEach(step -> events.add(new Signature(step.action())));
    if (spec.stream().allMatch(step -> step.chains().isEmpty())) {
      return spec;
    }
    var named = new LinkedHashSet<TraceStep>();
    for (var step : spec) {
      if (step.chains().isEmpty()) {
        named.add(step);
      }
      for (var chain : step.chains()) {
        names(chain, step.state(), ours).forEach(it -> named.add(new TraceStep(it, step.state())));
      }
    }
    // TLC counts a step once for each branch that allows it, and so does the certificate.
    var steps = new ArrayList<>(named);
    while (steps.size() < spec.size()) {
      steps.add(steps.getLast());
    }
    return steps;
  }

  private List<ActionCall> names(CallChain chain, Value next, Set<TraceStep> ours) {
    var calls = chain.calls();
    var key = calls.stream().map(Signature::new).toList();
    var chosen = choices.get(key);
    var open = chosen != null ? chosen.stream() : IntStream.range(0, calls.size()).boxed();
    var matching = open.filter(i -> ours.contains(new TraceStep(calls.get(i), next))).toList();
    if (matching.isEmpty()) {
      return List.of(chosen != null ? calls.get(chosen.getFirst()) : likeliest(chain));
    }
    choices.put(key, matching);
    return matching.stream().map(calls::get).toList();
  }

  private ActionCall likeliest(CallChain chain) {
    return Stream.concat(Stream.of(chain.mainCall()), chain.calls().stream())
        .filter(call -> events.contains(new Signature(call)))
        .findFirst()
        .orElse(chain.mainCall());
  }
}
