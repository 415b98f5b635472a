package tern.engine.moves;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.moves.LinkContents.Change;

/// Encodes a system's moves as [PackedMoves], and assigns ids to their parts in the [IdTables].
/// Thread-safe.
public record MovePacker<N, M, E>(
    NodeSystem<?, N, M, E> system,
    List<Link> links,
    IdTables<N, M, E> ids,
    TransitionClasses classes) {

  /// The node that moves and the message that it receives, as in a [Trigger].
  public record Cause(int node, int link, int deliverable) {
    /// Returns the cause of the moves that `node` takes without receiving a message.
    public static Cause ofOwnMoves(int node) {
      return new Cause(node, Trigger.NO_LINK, /* deliverable= */ 0);
    }
  }

  PackedMoves pack(Cause cause, @Nullable String failure, List<Move<N, M, E>> moves) {
    if (moves.isEmpty() && failure == null) {
      return PackedMoves.NONE;
    }
    int[] fair = packAll(cause, moves, Move::owed);
    int[] optional = packAll(cause, moves, move -> !move.owed());
    return new PackedMoves(failure, /* thrown= */ null, fair, optional);
  }

  int[] packAll(Cause cause, List<Move<N, M, E>> moves, Predicate<Move<N, M, E>> wanted) {
    var packed = IntStream.builder();
    for (var move : moves) {
      if (wanted.test(move)) {
        for (int field : head(cause, move)) {
          packed.add(field);
        }
        move.effects().forEach(effect -> addEffect(cause, effect, packed));
      }
    }
    return packed.build().toArray();
  }

  private int[] head(Cause cause, Move<N, M, E> move) {
    int event = ids.events.intern(move.event());
    int next = ids.values.get(cause.node).intern(move.next());
    boolean local =
        system.failure(move.next()).isEmpty()
            && move.effects().stream().allMatch(effect -> isLocal(cause, effect));
    int transitionClass = local ? transitionClass(cause, event) : TransitionClasses.NONE;
    return PackedMoves.head(move, event, next, local, transitionClass);
  }

  private int transitionClass(Cause cause, int event) {
    return cause.link == Trigger.NO_LINK
        ? classes.ofOwn(cause.node, event)
        : classes.ofReceipt(cause.link, cause.deliverable);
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

  private void addEffect(Cause cause, Effect<M> effect, IntStream.Builder packed) {
    switch (effect) {
      case Effect.Send<M>(int link, M it) ->
          addChange(link, Change.SEND, ids.messages.intern(it), packed);
      case Effect.Empty<M>(int link) -> addChange(link, Change.EMPTY, /* argument= */ 0, packed);
      case Effect.Tell<M>(int other, Object note) -> packed.add(other).add(ids.notes.intern(note));
      case Effect.Lose<M>() ->
          addChange(cause.link, Change.LOSE, ids.contents.message(cause.deliverable), packed);
      case Effect.Duplicate<M>() ->
          addChange(cause.link, Change.DUPLICATE, ids.contents.message(cause.deliverable), packed);
      case Effect.Disconnect<M>(int link, int sender) ->
          addChange(link, Change.DISCONNECT, sender, packed);
    }
  }

  private void addChange(int link, Change change, int argument, IntStream.Builder packed) {
    int place = ids.values.size() + link;
    packed.add(place).add(ids.contents.effect(link, change, argument));
  }
}
