package tern.tla.tlc;

import java.util.List;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.TraceStep;
import tern.engine.Internal;

/// A step that a spec allows, with the actions that it calls.
///
/// @param withinConstraints whether the step satisfies each `ACTION_CONSTRAINT`, and its state each
///   `CONSTRAINT`
@Internal
public record SpecStep(TraceStep step, boolean withinConstraints) {
  /// Returns each way in which the spec takes this step; at least one.
  public List<CallChain> chains() {
    return step.chains().isEmpty()
        ? List.of(new CallChain(List.of(step.action()), 0))
        : step.chains();
  }
}
