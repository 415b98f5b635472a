package tern.checker.engine;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.LinkContents.Change;

/// Encodes a system's moves as [PackedMoves], and assigns ids to their parts in the [IdTables].
/// Thread-safe.
record MovePacker<N, M, E>(
    NodeSystem<?, N, M, E> system,
    List<Link> links,
    IdTables<N, M, E> ids,
    TransitionClasses classes) {

  /// The node that moves and the message that it receives, as in a [Trigger].
  record Cause(int node, int link, int offer) {}

  PackedMoves pack(Cause cause, @Nullable String failure, List<Move<N, M, E>> moves) {
    return moves.isEmpty() && failure == null
        ? PackedMoves.NONE
        : new PackedMoves(failure, null, packAll(cause, moves, true), packAll(cause, moves, false));
  }

  private int[] packAll(Cause cause, List<Move<N, M, E>> moves, boolean owed) {
    var packed = IntStream.builder();
    for (var move : moves) {
      if (move.owed() == owed) {
        for (int field : head(cause, move)) {
          packed.add(field);
        }
        move.effects().forEach(effect -> add(cause, effect, packed));
      }
    }
    return packed.build().toArray();
  }

  private int[] head(Cause cause, Move<N, M, E> move) {
    int event = ids.events.number(move.event());
    int next = ids.values.get(cause.node).number(move.next());
    boolean local =
        system.failure(move.next()).isEmpty()
            && move.effects().stream().allMatch(effect -> isLocal(cause, effect));
    int transitionClass = local ? transitionClass(cause, event) : TransitionClasses.NONE;
    return PackedMoves.head(
        move.cost(), event, next, local, transitionClass, move.effects().size());
  }

  private int transitionClass(Cause cause, int event) {
    return cause.link == Trigger.NO_LINK
        ? classes.ofOwn(cause.node, event)
        : classes.ofReceipt(cause.link, cause.offer);
  }

  /// Whether an effect commutes with the local moves of all other nodes. Sending on a channel that
  /// lets its receiver [skip][Link#skips] does not, because it can enable a move of the receiver
  /// while earlier messages are waiting. Nor does a loss from a set, which sending would undo.
  private boolean isLocal(Cause cause, Effect<M> effect) {
    if (effect instanceof Effect.Send<M>(int link, M message)) {
      return links.get(link).sender(message) == cause.node && !links.get(link).skips();
    }
    return effect instanceof Effect.Lose && links.get(cause.link).kind() != Link.Kind.SET;
  }

  private void add(Cause cause, Effect<M> effect, IntStream.Builder packed) {
    switch (effect) {
      case Effect.Send<M>(int link, M it) ->
          add(link, Change.SEND, ids.messages.number(it), packed);
      case Effect.Empty<M>(int link) -> add(link, Change.EMPTY, 0, packed);
      case Effect.Tell<M>(int other, Object note) -> packed.add(other).add(ids.notes.number(note));
      case Effect.Lose<M>() ->
          add(cause.link, Change.LOSE, ids.contents.message(cause.offer), packed);
      case Effect.Duplicate<M>() ->
          add(cause.link, Change.DUPLICATE, ids.contents.message(cause.offer), packed);
      case Effect.Disconnect<M>(int link, int sender) ->
          add(link, Change.DISCONNECT, sender, packed);
    }
  }

  private void add(int link, Change change, int argument, IntStream.Builder packed) {
    packed.add(ids.values.size() + link).add(ids.contents.effect(link, change, argument));
  }
}
