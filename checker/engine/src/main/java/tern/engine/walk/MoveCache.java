package tern.engine.walk;

import static tern.engine.reflect.Shape.mix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.engine.moves.MovePacker.Cause;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.Trigger;
import tern.engine.store.PagedArray;
import tern.engine.store.PairTable;
import tern.engine.system.FairMoves;
import tern.engine.system.Thrown;
import tern.engine.system.Trusted;

/// Memoises the calls by which a [Walker] asks a system for moves. Thread-safe.
final class MoveCache<N, M, E> {
  private final WalkCache<?, N, M, E> walkCache;
  private final TransitionCache<?, N, M, E> cache;
  private final @Nullable FairMoves<N, M, E> fairMoves;

  /// For each node, by the id of its value: its own moves, and those that are weakly fair.
  private final List<PagedArray<Moves>> own;

  private final List<PagedArray<Moves>> fair;

  /// For each channel, the pairs of a value and a deliverable, and the moves of each pair.
  private final List<PairTable> pairs;

  private final List<PagedArray<Moves>> receipts;

  /// The result of one call: the fair moves and then the others or, for a user's system, all moves
  /// sorted by name.
  ///
  /// @param thrown what a user's system threw instead, or null
  record Moves(List<CachedMove> all, @Nullable Thrown thrown) {
    private static final Moves NONE = new Moves(List.of(), /* thrown= */ null);
  }

  @SuppressWarnings("unchecked") // as `Trusted.fairMoves` promises
  MoveCache(WalkCache<?, N, M, E> walkCache) {
    this.walkCache = walkCache;
    this.cache = walkCache.cache;
    this.fairMoves =
        cache.system instanceof Trusted it ? (FairMoves<N, M, E>) it.fairMoves() : null;
    this.own = several(cache.nodeCount(), PagedArray::new);
    this.fair = several(cache.nodeCount(), PagedArray::new);
    this.pairs = several(cache.links().size(), PairTable::new);
    this.receipts = several(cache.links().size(), PagedArray::new);
  }

  private static <T> List<T> several(int count, Supplier<T> create) {
    return Stream.generate(create).limit(count).toList();
  }

  /// Whether a walker may take a step without listing the others.
  boolean isLazy() {
    return fairMoves != null;
  }

  /// Returns the moves that a node can take without receiving a message.
  Moves own(int node, int value) {
    var known = own.get(node).get(value);
    return known != null
        ? known
        : own.get(node)
            .get(
                value,
                () ->
                    call(
                        Cause.ofOwnMoves(node),
                        value,
                        () -> cache.system.moves(node, cache.value(node, value))));
  }

  /// Returns at least the weakly fair ones of [#own].
  Moves fair(int node, int value) {
    var known = fair.get(node).get(value);
    return known != null ? known : fair.get(node).get(value, () -> computeFair(node, value));
  }

  private Moves computeFair(int node, int value) {
    var system = fairMoves;
    return system == null || own.get(node).get(value) != null
        ? own(node, value)
        : call(Cause.ofOwnMoves(node), value, () -> system.of(node, cache.value(node, value)));
  }

  /// Returns the moves of a channel's receiver for a message that it can take next.
  Moves receive(int link, int value, int deliverable) {
    int pair = pairs.get(link).intern(value, deliverable);
    var known = receipts.get(link).get(pair);
    return known != null
        ? known
        : receipts.get(link).get(pair, () -> computeReceipt(link, value, deliverable));
  }

  private Moves computeReceipt(int link, int value, int deliverable) {
    var cause = new Cause(cache.links().get(link).to(), link, deliverable);
    return call(cause, value, () -> cache.callReceive(link, value, deliverable));
  }

  /// Returns the [source][CachedMove#source] of the moves that receive a message.
  long source(int link, int deliverable) {
    return cache.links().get(link).kind() == Link.Kind.FIFO
        ? mix(link, cache.sender(link, deliverable))
        : mix(link, walkCache.shapes.message(cache.ids.contents.message(deliverable)).exact());
  }

  private Moves call(Cause cause, int value, Supplier<List<Move<N, M, E>>> call) {
    try {
      var moves = call.get();
      return moves.isEmpty() ? Moves.NONE : new Moves(cached(cause, value, moves), null);
    } catch (Throwable e) {
      if (!cache.catches(e)) {
        throw e;
      }
      return new Moves(List.of(), Thrown.ofProtocol(e));
    }
  }

  private List<CachedMove> cached(Cause cause, int value, List<Move<N, M, E>> moves) {
    var fairFirst = new ArrayList<>(moves);
    fairFirst.sort(Comparator.comparing(it -> !it.owed()));
    var all = new ArrayList<CachedMove>();
    for (var move : fairFirst) {
      all.add(cached(cause, value, move, all.size()));
    }
    if (walkCache.order != null) {
      // If a user's value cannot be hashed, the violation belongs to the state before the step.
      all.forEach(CachedMove::packed);
      all.sort(Comparator.comparing(it -> walkCache.text(it.name)));
    }
    return List.copyOf(all);
  }

  private CachedMove cached(Cause cause, int value, Move<N, M, E> move, int position) {
    int event = cache.eventId(move.event());
    var choice = walkCache.choice(cause, event, /* variant= */ 0, move.cost(), move.owed());
    long source =
        cause.link() == Trigger.NO_LINK
            ? mix(~cause.node(), choice.name().hashCode())
            : source(cause.link(), cause.deliverable());
    int name = walkCache.name(event);
    return new CachedMove(
        choice, cause, value, event, name, position, source, () -> cache.pack(cause, move));
  }
}
