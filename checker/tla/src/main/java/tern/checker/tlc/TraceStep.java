package tern.checker.tlc;

import java.util.List;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.tla.tlc.GraphListener;

/// A step of a behaviour: an action and the state that it leads to. The state is a record of all
/// variables.
///
/// @param chains each way in which `action` takes this step, with the actions that it calls. Empty
///   if `action` calls no action, or unless [GraphListener#nestsActions] has requested them
public record TraceStep(ActionCall action, Value state, @Internal List<CallChain> chains) {
  @Internal
  public TraceStep {
    chains = List.copyOf(chains);
  }

  public TraceStep(ActionCall action, Value state) {
    this(action, state, List.of());
  }

  /// Returns this step without its chains, under the name that describes it best.
  @Internal
  public TraceStep innermost() {
    return chains.isEmpty() ? this : new TraceStep(chains.getFirst().mainCall(), state);
  }

  @Override
  public String toString() {
    return "TraceStep[action=%s, state=%s%s]"
        .formatted(action, state, chains.isEmpty() ? "" : ", chains=" + chains);
  }
}
