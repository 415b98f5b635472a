package tern.tla.child;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.InnerActions;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.NamedAction;
import tern.tla.child.values.TlcEncoder;
import tern.tla.wire.ReplyKind;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;

/// A counterexample that TLC has found. TLC reports only the states, so `write` labels each step
/// with the first action that allows it.
///
/// @param states the states; empty if there is no counterexample
/// @param loop the number, from 1, of the state to which an infinite behaviour returns after its
///   last state; [ReplyKind#NO_LOOP] if the behaviour is finite. If it equals the number of states,
///   the behaviour stays in its last state forever
record TlcCounterexample(List<TLCState> states, int loop) {

  /// Returns a counterexample that consists of these states and has no loop.
  static TlcCounterexample ending(List<TLCState> states) {
    return new TlcCounterexample(states, ReplyKind.NO_LOOP);
  }

  /// Returns a counterexample that consists of these states and ends in the loop that TLC has
  /// reported.
  static TlcCounterexample looping(List<TLCState> states) {
    int repeated = Messages.stuttersIn();
    if (repeated == 0) {
      return new TlcCounterexample(states, Messages.backTo());
    }
    // TLC's issue 1559: a loop that ends with its first state is reported as stuttering there.
    return repeated < states.size()
            && states.get(repeated - 1).fingerPrint() == states.getLast().fingerPrint()
        ? new TlcCounterexample(states.subList(0, states.size() - 1), repeated)
        : new TlcCounterexample(states, states.size());
  }

  void write(ITool tool, boolean nestsActions, ByteWriter out) {
    LoadedSpec spec = new LoadedSpec(tool);
    InnerActions inner = nestsActions ? InnerActions.withHelpers(spec) : null;
    TlcEncoder encoder = new TlcEncoder();
    out.writeCount(states.size());
    encoder.begin(out);
    for (int i = 0; i < states.size(); i++) {
      if (i > 0) {
        action(spec, inner, states.get(i - 1), states.get(i)).write(out, encoder);
      }
      spec.write(states.get(i), encoder);
    }
    out.writeCount(loop);
    if (loop != ReplyKind.NO_LOOP && loop < states.size()) {
      action(spec, inner, states.getLast(), states.get(loop - 1)).write(out, encoder);
    }
  }

  static void writeNone(ByteWriter out) {
    out.writeCount(0); // the number of states
    out.writeCount(ReplyKind.NO_LOOP);
  }

  private static NamedAction action(
      LoadedSpec spec, @Nullable InnerActions inner, TLCState from, TLCState to) {
    for (NamedAction action : spec.actions()) {
      StateVec successors = spec.tool().getNextStates(action.action(), from);
      for (int i = 0; i < successors.size(); i++) {
        // TLC's equals fails on values of different types.
        if (successors.elementAt(i).fingerPrint() == to.fingerPrint()) {
          return inner == null ? action : inner.mainAction(action, from, to);
        }
      }
    }
    throw new IllegalStateException("no action leads to a state of TLC's behaviour");
  }
}
