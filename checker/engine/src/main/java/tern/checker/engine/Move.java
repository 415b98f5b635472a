package tern.checker.engine;

import java.util.List;
import tern.engine.usercode.StepCreationHook;

/// A local transition of one node, as returned by [NodeSystem#moves] and [NodeSystem#receive].
///
/// @param event the action with its parameters
/// @param next the node's value after the move
/// @param effects the effects on channels and other nodes, applied in this order
/// @param cost the index of the counter in [NodeSystem#purse] that the move decrements, or [#FREE].
///   The move is disabled while that counter is 0.
/// @param owed true if the move is weakly fair, so that it is eventually taken if it stays enabled;
///   false if it is optional, like a fault
public record Move<N, M, E>(E event, N next, List<Effect<M>> effects, int cost, boolean owed) {
  /// The `cost` of a move that uses no budget.
  public static final int FREE = -1;

  public Move {
    effects = List.copyOf(effects);
    StepCreationHook.reportStep(event, next);
  }

  /// Returns a weakly fair move that uses no budget.
  public static <N, M, E> Move<N, M, E> owed(E event, N next, List<Effect<M>> effects) {
    return new Move<>(event, next, effects, FREE, /* owed= */ true);
  }
}
