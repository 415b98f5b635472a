package tern.engine.moves;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.reflect.Immutability;
import tern.engine.store.CacheSlots;
import tern.engine.store.SlowPath;
import tern.engine.system.StateMachines;

/// Enumerates the steps of a [state machine][StateMachines] for an [Expander]. It calls the
/// protocol each time, because a search needs the steps of a state only once. Not thread-safe.
final class MachineExpander<S, N, M, E> {
  private static final BitSet NONE_FALSE = new BitSet();
  private static final int[] NO_VIEWS = {};
  private static final int EVENT_BITS = 10;

  private final TransitionCache<S, N, M, E> cache;
  private final StateVectorCodec<N> codec;
  private final Predicate<Throwable> recover;
  private final int places;
  private final CopyCache copies = new CopyCache();

  // A direct-mapped cache of the ids of simple events. Events of different classes often share a
  // hash code, which slows down a hash table.
  private final @Nullable Object[] recentEvents = new Object[1 << EVENT_BITS];
  private final int[] recentEventIds = new int[1 << EVENT_BITS];

  /// The expander's current vector.
  private final int[] cells;

  /// The vector that was decoded last, with its parts and its value.
  private final int[] decoded;

  private final StateVectorCodec.Known parts;
  private @Nullable N value;

  /// The vector of each successor, followed by the id of its event.
  private int[][] successors = {};

  /// Creates the helper of one expander.
  ///
  /// @param recover records an exception, and returns whether the search goes on
  MachineExpander(
      TransitionCache<S, N, M, E> cache,
      StateVectorCodec<N> codec,
      int[] cells,
      Predicate<Throwable> recover) {
    this.cache = cache;
    this.codec = codec;
    this.cells = cells;
    this.recover = recover;
    this.places = codec.places();
    this.decoded = new int[places];
    this.parts = codec.noParts();
  }

  /// Returns the node's value in the current state.
  N value() {
    var known = value;
    if (known == null || !Arrays.equals(cells, 0, places, decoded, 0, places)) {
      value = null;
      known = codec.read(cells, parts);
      System.arraycopy(cells, 0, decoded, 0, places);
      value = known;
    }
    return known;
  }

  NodeFacts facts() {
    var system = cache.system;
    var it = value();
    return new NodeFacts(
        NONE_FALSE,
        system.isQuiet(it),
        system.isDown(it),
        system.isSettled(it),
        system.isHeldUp(it),
        NO_VIEWS,
        List.of());
  }

  /// Whether the current state has a modifiable part, and so must be watched for changes in place.
  boolean isModifiable() {
    var _ = value();
    return parts.isModifiable;
  }

  /// Calls `visitor` with every step from the current state, and returns their moves.
  ///
  /// @param next a copy of the current vector, which holds each successor in turn
  List<Move<N, M, E>> forEachStep(int[] next, Expander.Visitor visitor) {
    var from = value();
    // A call that neither receives nor returns a modifiable value needs no watch. If it returns one
    // unexpectedly, it is repeated.
    boolean watched = parts.isModifiable || parts.wroteModifiable;
    parts.wroteModifiable = false;
    var moves =
        encode(copies.during(() -> StateMachines.moves(cache.system, from, recover, watched)));
    if (!watched && parts.wroteModifiable) {
      var _ = StateMachines.moves(cache.system, from, recover, /* watched= */ true);
    }
    for (int step = 0; step < moves.size(); step++) {
      int[] successor = successors[step];
      long changed = 0;
      for (int place = 0; place < places; place++) {
        next[place] = successor[place];
        changed |= successor[place] == cells[place] ? 0 : cache.tree.ancestors(place);
      }
      int event = successor[places];
      visitor.step(event, moves.get(step).owed(), next, changed);
      System.arraycopy(cells, 0, next, 0, next.length);
    }
    return moves;
  }

  /// Fills `successors`, and returns `moves`, or none if a user's `equals` or `hashCode` throws.
  private List<Move<N, M, E>> encode(List<Move<N, M, E>> moves) {
    if (moves.size() > successors.length) {
      successors = new int[2 * moves.size()][places + 1];
    }
    try {
      for (int step = 0; step < moves.size(); step++) {
        System.arraycopy(cells, 0, successors[step], 0, places);
        codec.write(moves.get(step).next(), successors[step], parts, copies);
        successors[step][places] = eventId(moves.get(step).event());
      }
      return moves;
    } catch (Throwable e) {
      if (!recover.test(e)) {
        throw e;
      }
      return List.of();
    }
  }

  private int eventId(E event) {
    int slot = CacheSlots.of(31L * event.getClass().hashCode() + event.hashCode(), EVENT_BITS);
    var known = recentEvents[slot];
    if (known != null && known.getClass() == event.getClass() && known.equals(event)) {
      return recentEventIds[slot];
    }
    return SlowPath.call(() -> internEvent(event, slot));
  }

  private int internEvent(E event, int slot) {
    int id = cache.eventId(event);
    if (Immutability.isSimple(event)) {
      recentEvents[slot] = event;
      recentEventIds[slot] = id;
    } else {
      parts.wroteModifiable |= !Immutability.isConstant(event);
    }
    return id;
  }
}
