package tern.engine.system;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// Calls a user's state machine: a [NodeSystem] with one node, no channel and no budget. The node's
/// value is then the whole state, so it does not pay to remember the node's moves.
public final class StateMachines {
  /// The index of a state machine's node.
  public static final int ONLY_NODE = 0;

  private StateMachines() {}

  /// Whether `system` is a state machine, and all `questions` are about its global state.
  public static <S, N> boolean applyTo(
      NodeSystem<S, N, ?, ?> system, List<Question<S, N>> questions) {
    var guarded = Guard.of(system);
    return Guard.runsUserCode(guarded)
        && guarded.starts().getFirst().size() == 1
        && guarded.links().isEmpty()
        && guarded.purse().isEmpty()
        && areGlobal(questions);
  }

  /// Whether `system` has the form of a [NumberedMachine].
  public static boolean isNumbered(NodeSystem<?, ?, ?, ?> system) {
    return system instanceof Trusted it && it.numberedMachine() != null;
  }

  /// Returns the numbered form of `system`, if it has one and all `questions` are about its global
  /// state.
  @SuppressWarnings("unchecked") // the form has the types of its system
  public static <S, N, E> @Nullable NumberedMachine<S, E> numbered(
      NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions) {
    return system instanceof Trusted it && areGlobal(questions)
        ? (NumberedMachine<S, E>) it.numberedMachine()
        : null;
  }

  private static boolean areGlobal(List<? extends Question<?, ?>> questions) {
    return questions.stream()
        .map(Question::scope)
        .allMatch(it ->
            it instanceof Question.OfState
                || it instanceof Question.AtEnd
                || it instanceof Question.OfStatePair);
  }

  public static <S, N> S state(NodeSystem<S, N, ?, ?> system, N value) {
    return system.state(List.of(value), List.of(), List.of());
  }

  /// Returns the moves from a state, the weakly fair ones first, with their effects applied.
  ///
  /// @param recover receives an exception of the protocol, and returns whether to go on without the
  ///   moves that it affects
  public static <N, M, E> List<Move<N, M, E>> moves(
      NodeSystem<?, N, M, E> system, N value, Predicate<Throwable> recover, boolean watched) {
    List<Move<N, M, E>> listed;
    try {
      listed =
          system instanceof Guard<?, N, M, E> guard
              ? guard.moves(ONLY_NODE, value, watched)
              : system.moves(ONLY_NODE, value);
    } catch (Throwable e) {
      if (!recover.test(e)) {
        throw e;
      }
      return new ArrayList<>();
    }
    var moves = new ArrayList<Move<N, M, E>>(listed.size());
    int fairMoves = 0;
    for (var move : listed) {
      try {
        var whole = move.effects().isEmpty() ? move : withNotesApplied(system, move);
        moves.add(move.owed() ? fairMoves++ : moves.size(), whole);
      } catch (Throwable e) {
        if (!recover.test(e)) {
          throw e;
        }
      }
    }
    return moves;
  }

  /// Returns a move without effects, whose next state has been told the notes of `move`.
  private static <N, M, E> Move<N, M, E> withNotesApplied(
      NodeSystem<?, N, M, E> system, Move<N, M, E> move) {
    var next = move.next();
    for (var effect : move.effects()) {
      next =
          system.told(ONLY_NODE, next, ((Effect.Tell<M>) effect).note()); // others need a channel
    }
    return new Move<>(move.event(), next, List.of(), Move.FREE, move.owed());
  }
}
