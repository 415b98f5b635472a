package tern.binding.spec;

import java.util.List;
import tern.checker.value.SpecState;
import tern.engine.system.NumberedMachine;
import tern.tla.trace.NamedCall;

/// A [NumberedSpec] as the engine searches it.
///
/// @param isReduced whether the search obeys the configuration's `SYMMETRY` and `VIEW`
record SearchedSpec(NumberedSpec spec, boolean isReduced)
    implements NumberedMachine<SpecState, NamedCall> {
  @Override
  public int width() {
    return spec.width();
  }

  @Override
  public List<int[]> initialVectors() {
    return spec.initialStates();
  }

  @Override
  public SpecState state(int[] vector) {
    return spec.state(vector);
  }

  @Override
  public NamedCall event(int number) {
    return spec.event(number);
  }

  @Override
  public String actionOf(int event) {
    return spec.numbering().actionName(event);
  }

  @Override
  public Worker worker() {
    return spec.worker();
  }
}
