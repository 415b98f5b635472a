package tern.tla.trace;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// A state machine on which traces are replayed. It gives the initial state and the steps from any
/// state, each with its action and all parameters.
public interface Machine {

  Value initial();

  List<Behaviour.Move> moves(Value state);

  /// Returns the steps from a state that match `call`, or all steps if `call` is null. A machine
  /// overrides this method to avoid computing the other successors.
  default List<Behaviour.Move> moves(Value state, @Nullable Call call) {
    return moves(state).stream()
        .filter(move -> call == null || (move.call() != null && call.matches(move.call())))
        .toList();
  }
}
