package tern.tla.referee;

import java.util.List;
import tern.checker.tlc.TraceStep;
import tern.tla.tlc.SpecStep;

/// A spec's steps from a state, and whether each of some predicates holds in it.
///
/// @param steps all steps, including those that a constraint cuts off
public record StateFacts(List<SpecStep> steps, List<Boolean> truths) {
  public List<TraceStep> allSteps() {
    return steps.stream().map(SpecStep::step).toList();
  }

  public List<TraceStep> stepsWithinConstraints() {
    return steps.stream().filter(SpecStep::withinConstraints).map(SpecStep::step).toList();
  }
}
