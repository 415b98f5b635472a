package tern.checker.ceph.spec;

import java.util.List;
import java.util.function.Function;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Performs the kernel's events on the spec, which has one outcome for each action.
final class TlcDriver {
  private final Function<Value, List<TraceStep>> steps;
  private Value state;

  TlcDriver(Value initial, Function<Value, List<TraceStep>> steps) {
    this.steps = steps;
    this.state = initial;
  }

  void perform(ActionCall action) {
    state =
        steps.apply(state).stream()
            .filter(step -> step.action().equals(action))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("disabled in Migration.tla"))
            .state();
  }

  Value observe() {
    return state;
  }
}
