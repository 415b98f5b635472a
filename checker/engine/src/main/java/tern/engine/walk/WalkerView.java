package tern.engine.walk;

import static tern.engine.reflect.Shape.mix;

import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.Interner;
import tern.engine.moves.PackedMoves;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.Trigger;
import tern.engine.reflect.Shape;

/// The current state of a [Walker] by nodes and channels, for a search that holds back messages. No
/// result depends on what the walker has cached. Not thread-safe.
public final class WalkerView {
  private final Walker<?, ?, ?, ?> walker;

  /// The shape that [#node] has returned last for each node.
  private final @Nullable Shape[] latest;

  public WalkerView(Walker<?, ?, ?, ?> walker) {
    this.walker = walker;
    this.latest = new Shape[cache().nodeCount()];
  }

  private TransitionCache<?, ?, ?, ?> cache() {
    return walker.walkCache().cache;
  }

  /// Whether an initial state has been chosen. Until then, there is no state to read.
  public boolean hasBegun() {
    return walker.hasBegun();
  }

  /// Whether [#findFair] finds a step without listing the others.
  public boolean isLazy() {
    return walker.walkCache().moves.isLazy();
  }

  /// Returns the index of the first weakly fair step that changes the state, or `Subject.NO_STEP`.
  /// Deliveries come before the nodes' own moves. The index is valid until the next call or step.
  ///
  /// @param bySource selects the steps by their [source][CachedMove#source]
  public int findFair(LongPredicate bySource) {
    return walker.findFair(bySource);
  }

  /// Returns the move of an enabled step. It is valid until the walker frees its caches.
  public CachedMove move(int step) {
    return walker.step(step).move();
  }

  /// Whether an enabled step discards earlier messages of its channel.
  public boolean skips(int step) {
    var cause = move(step).cause;
    return cause.link() != Trigger.NO_LINK
        && cache().ids.contents.position(cause.deliverable()) > 1;
  }

  public int nodes() {
    return latest.length;
  }

  /// Computes the shape of each node's value. After each step, this reads only the changed parts.
  public void readNodes() {
    for (int node = 0; node < nodes(); node++) {
      var _ = node(node);
    }
  }

  private Shape node(int node) {
    var shape = walker.walkCache().shapes.node(node, walker.cells()[node], latest[node]);
    latest[node] = shape;
    return shape;
  }

  /// Returns the shape of the value from which a move starts.
  public Shape start(CachedMove move) {
    int node = move.cause.node();
    return walker.walkCache().shapes.node(node, move.value, latest[node]);
  }

  /// Returns a hash of what a move does: its action, the fields that it changes, and the kinds of
  /// message that it sends.
  public long behaviour(CachedMove move) {
    if (move.behaviour == 0) {
      var shapes = walker.walkCache().shapes;
      int[] packed = move.packed();
      var start = start(move);
      var next = shapes.node(move.cause.node(), packed[PackedMoves.NEXT], start);
      long hash = mix(start.changeTo(next), move.choice.action().hashCode());
      long[] sent = new long[(packed.length - PackedMoves.effects(0)) / PackedMoves.EFFECT_SIZE];
      for (int i = 0; i < sent.length; i++) {
        int at = PackedMoves.effects(0) + i * PackedMoves.EFFECT_SIZE;
        if (packed[at + PackedMoves.EFFECT_PLACE] >= nodes()) {
          int message = cache().ids.contents.sent(packed[at + PackedMoves.EFFECT_ID]);
          sent[i] = message == Interner.ABSENT ? 0 : shapes.message(message).coarse();
        }
      }
      move.behaviour = hash + Shape.hashOfSet(sent);
    }
    return move.behaviour;
  }

  /// Whether a channel offers a message of a [source][CachedMove#source].
  public boolean hasMessage(int link, long source) {
    int contents = walker.cells()[cache().linkPlace(link)];
    for (int deliverable : cache().inbox(link, contents).deliverables()) {
      if (walker.walkCache().moves.source(link, deliverable) == source) {
        return true;
      }
    }
    return false;
  }

  /// Combines one hash of each node and of each message in flight.
  public long hash(ToLongFunction<Shape> ofShape) {
    long hash = 0;
    for (int node = 0; node < nodes(); node++) {
      hash = mix(hash, ofShape.applyAsLong(node(node)));
    }
    for (int link = 0; link < cache().links().size(); link++) {
      for (int message : cache().ids.contents.value(walker.cells()[cache().linkPlace(link)])) {
        var shape = walker.walkCache().shapes.message(message);
        hash = mix(mix(hash, link), ofShape.applyAsLong(shape));
      }
    }
    return hash;
  }

  /// Returns the remaining budget.
  public List<Integer> budget() {
    return cache().budget(walker.cells()[cache().budgetPlace()]);
  }
}
