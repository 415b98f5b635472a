package tern.engine.walk;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.MovePacker.Cause;
import tern.engine.store.SlowPath;
import tern.engine.system.Subject.Choice;

/// A move of one node from one value, as a [MoveCache] keeps it. Its result is hashed and given an
/// id only when a walk first needs it. Thread-safe.
public final class CachedMove {
  /// The description of the move, if no other step of the state has its name.
  final Choice choice;

  final Cause cause;

  /// The id of the node's value before the move.
  final int value;

  /// The ids of the event, and of the event's name.
  final int event;

  final int name;

  /// The position among the moves of the same call, in the system's own order.
  final int position;

  private final long source;
  private @Nullable Supplier<int[]> packing;
  private volatile int @Nullable [] packed;

  /// The cached result of [WalkerView#behaviour], or 0.
  volatile long behaviour;

  CachedMove(
      Choice choice,
      Cause cause,
      int value,
      int event,
      int name,
      int position,
      long source,
      Supplier<int[]> packing) {
    this.choice = choice;
    this.cause = cause;
    this.value = value;
    this.event = event;
    this.name = name;
    this.position = position;
    this.source = source;
    this.packing = packing;
  }

  /// Returns a hash that is shared by the moves that can only be delayed together: the deliveries
  /// of one sender on a FIFO channel, those of one message on any other channel, or a node's own
  /// moves of one name. It is the same in every JVM.
  public long source() {
    return source;
  }

  /// Returns the channel from which the move receives, or a negative number.
  public int link() {
    return cause.link();
  }

  /// Returns the move in the layout of `PackedMoves`, at offset 0.
  int[] packed() {
    int[] known = packed;
    return known != null ? known : pack();
  }

  private synchronized int[] pack() {
    if (packing != null) {
      packed = SlowPath.call(packing);
      packing = null;
    }
    return Objects.requireNonNull(packed);
  }
}
