package tern.engine.moves;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.engine.reflect.Details;
import tern.engine.store.PairMemo;

/// Decides whether a message is idle at a value of its receiver: whether every delivery there
/// leaves the actor unchanged, has no effect and spends nothing. The network may still lose or
/// duplicate the message. In a queue, an idle message must also let those behind it pass.
///
/// Actor `i` is node `i`, and receives from link `i`. Thread-safe.
public final class IdleMessages<N, M, E> {
  private static final int NO = 0;
  private static final int YES = 1;

  private final TransitionCache<?, N, M, E> cache;
  private final Predicate<N> hasCrashed;

  /// Whether the network keeps the order of each sender's messages.
  public final boolean areQueued;

  /// The answers by the ids of the value and of the message, which names its receiver.
  private final PairMemo answers = new PairMemo();

  private final Set<String> actions = ConcurrentHashMap.newKeySet();

  /// Creates the test for the actors of `cache`.
  ///
  /// @param hasCrashed whether an actor with a given value has crashed for good
  public IdleMessages(TransitionCache<?, N, M, E> cache, Predicate<N> hasCrashed) {
    this.cache = cache;
    this.hasCrashed = hasCrashed;
    this.areQueued = cache.links().getFirst().kind() == Link.Kind.FIFO;
  }

  /// Whether a message is idle at a value of an actor. Both are given by their ids.
  public boolean isIdle(int actor, int value, int message) {
    int known = answers.find(value, message);
    if (known == PairMemo.UNKNOWN) {
      known = answers.get(value, message, () -> tryDelivery(actor, value, message) ? YES : NO);
    }
    return known == YES;
  }

  /// Returns a view of the actions that deliver, lose or duplicate the idle messages so far.
  public Set<String> actions() {
    return Collections.unmodifiableSet(actions);
  }

  /// Calls the handler without caching its moves, as the message may never meet this value.
  private boolean tryDelivery(int actor, int valueId, int message) {
    var value = cache.value(actor, valueId);
    List<Move<N, M, E>> moves;
    try {
      moves = cache.system.receive(actor, value, cache.ids.messages.value(message), /* place= */ 1);
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) {
      return false; // the search reports the exception if it makes this delivery
    }
    boolean blocksQueue =
        areQueued
            && !hasCrashed.test(value)
            && moves.stream().noneMatch(it -> it.cost() == Move.FREE);
    if (blocksQueue || !moves.stream().allMatch(it -> goesUnnoticed(it, value))) {
      return false;
    }
    moves.forEach(it -> actions.add(cache.system.action(it.event())));
    return true;
  }

  private static <N> boolean goesUnnoticed(Move<N, ?, ?> move, N before) {
    boolean touchesOnlyMessage =
        move.effects().isEmpty()
            ? move.cost() == Move.FREE
            : move.effects().stream().allMatch(IdleMessages::isFault);
    return touchesOnlyMessage && Details.areSame(move.next(), before);
  }

  private static boolean isFault(Effect<?> effect) {
    return effect instanceof Effect.Lose || effect instanceof Effect.Duplicate;
  }
}
