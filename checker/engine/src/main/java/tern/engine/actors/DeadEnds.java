package tern.engine.actors;

import java.util.function.BooleanSupplier;
import tern.harness.ActorEvent;
import tern.harness.Unreliable;

/// Tells which steps do not prevent a deadlock: faults, and an actor's steps that change nothing.
/// Any other step does, as in TLC.
public final class DeadEnds {
  private DeadEnds() {}

  public static boolean isIdle(Object event, BooleanSupplier changesNothing) {
    return isFault(event)
        || (unwrapped(event) instanceof ActorEvent && changesNothing.getAsBoolean());
  }

  /// Whether an event is a crash, or a fault of the network.
  public static boolean isFault(Object event) {
    var inner = unwrapped(event);
    return inner instanceof ActorEvent.Crash
        || inner instanceof ActorEvent.Lose
        || inner instanceof ActorEvent.Duplicate
        || inner instanceof Unreliable.OfNetwork;
  }

  private static Object unwrapped(Object event) {
    return event instanceof Unreliable.OfProtocol<?> own ? unwrapped(own.event()) : event;
  }

  /// Says why a state is a dead end.
  public static String reason(boolean hasIdleSteps) {
    return hasIdleSteps ? "only faults or steps without effect are enabled" : "no step is enabled";
  }
}
