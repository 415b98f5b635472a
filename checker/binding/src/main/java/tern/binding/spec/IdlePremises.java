package tern.binding.spec;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import tern.checker.value.SpecState;
import tern.engine.explore.StateGraph;
import tern.engine.usercode.OptionalWork;
import tern.engine.usercode.Watchdog;
import tern.tla.load.SpecEvaluator;
import tern.tla.wire.PropertyShape;

/// Finds each `P ~> Q` of a spec whose premise is true in no state of its graph.
public record IdlePremises(SpecEvaluator spec, StateGraph<Object, Object> graph) {
  private static final int STATES_PER_REQUEST = 256;

  /// Returns a note for each of these properties that has such a premise. This is optional work.
  public List<String> notes(List<String> properties) {
    return OptionalWork.attempt(() ->
            spec.shapes().stream()
                .filter(
                    it -> it.premises() > 0 && properties.contains(it.name()) && hasIdlePremise(it))
                .map(it ->
                    "%s premise of %s is true in none of the states found"
                        .formatted(it.premises() == 1 ? "the" : "a", it.name()))
                .toList())
        .orElse(List.of());
  }

  private boolean hasIdlePremise(PropertyShape property) {
    var seen = new BitSet();
    for (int first = 0;
        first < graph.size() && seen.cardinality() < property.premises();
        first += STATES_PER_REQUEST) {
      Watchdog.atStart();
      var states =
          IntStream.range(first, Math.min(first + STATES_PER_REQUEST, graph.size()))
              .mapToObj(it -> ((SpecState) graph.state(it)).variables());
      var truths = spec.service().premisesIn(property, states.toList());
      IntStream.range(0, truths.size()).filter(truths::get).forEach(seen::set);
    }
    return seen.cardinality() < property.premises();
  }
}
