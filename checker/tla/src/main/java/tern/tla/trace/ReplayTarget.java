package tern.tla.trace;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// A state machine on which traces are replayed. It gives the initial state and the steps from any
/// state, each with its action and all parameters.
public interface ReplayTarget {

  Value initial();

  List<ValuePath.Move> moves(Value state);

  /// Returns those steps from `state` whose action matches `call`, or all its steps if `call` is
  /// null. An implementation may override this method to avoid computing the steps that do not
  /// match.
  default List<ValuePath.Move> moves(Value state, @Nullable NamedCall call) {
    return moves(state).stream()
        .filter(move -> call == null || (move.call() != null && call.matches(move.call())))
        .toList();
  }

  /// Returns `state` as the trace would record it. A trace from an earlier version of a spec may
  /// lack some of its fields.
  default Value recorded(Value state) {
    return state;
  }

  /// Whether `recorded` is what the trace would have for `state`.
  default boolean fits(Value recorded, Value state) {
    return recorded(state).equals(recorded);
  }

  /// Whether a trace may name `call` for a step that leaves `state` unchanged.
  default boolean mayStutter(Value state, NamedCall call) {
    return true;
  }

  /// Returns the reason why no step from `state` matches `call`, if the target knows one.
  default Optional<String> whyDisabled(Value state, NamedCall call) {
    return Optional.empty();
  }

  /// Returns the text of a call in a message.
  default String text(NamedCall call) {
    return call.toString();
  }

  /// Receives each step that a replay has accepted, with the action that the trace records for it.
  /// A target needs this only if its steps depend on more than the state that the trace shows.
  default void follow(@Nullable NamedCall call, Value next) {}
}
