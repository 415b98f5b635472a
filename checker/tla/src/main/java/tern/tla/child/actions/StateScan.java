package tern.tla.child.actions;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import tern.checker.value.ByteWriter;
import tern.tla.child.values.ModelValues;
import tern.tla.child.values.TlcEncoder;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;

/// Shows [ModelValues] a spec's first states, breadth first. It needs them if the parent sends a
/// state that this JVM has not computed, such as a state of a Java class.
public final class StateScan implements ModelValues.Scan {
  private static final int MAX_STATES = 100_000;

  private final LoadedSpec spec;
  private final TlcEncoder encoder = new TlcEncoder();
  private final Set<Long> seen = new HashSet<>();
  private final Queue<TLCState> open = new ArrayDeque<>();

  public StateScan(LoadedSpec spec) {
    this.spec = spec;
  }

  @Override
  public synchronized boolean sendUntil(BooleanSupplier isDone) {
    if (seen.isEmpty()) {
      send(spec.tool().getInitStates());
    }
    while (!isDone.getAsBoolean() && !open.isEmpty()) {
      if (seen.size() > MAX_STATES) {
        return false;
      }
      for (NamedAction action : spec.actions()) {
        send(spec.tool().getNextStates(action.action(), open.element()));
      }
      open.remove();
    }
    return true;
  }

  private void send(StateVec states) {
    for (int i = 0; i < states.size(); i++) {
      TLCState state = states.elementAt(i);
      if (state.allAssigned()) { // any other is reported when the parent asks for it
        encoder.begin(new ByteWriter());
        spec.write(state, encoder);
        if (seen.add(state.fingerPrint()) && spec.tool().isInModel(state)) {
          open.add(state);
        }
      }
    }
  }
}
