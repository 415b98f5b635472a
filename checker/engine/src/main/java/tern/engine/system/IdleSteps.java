package tern.engine.system;

import java.util.function.BooleanSupplier;

/// Tells which steps do not prevent a deadlock.
@FunctionalInterface
public interface IdleSteps {
  /// The rule of TLC, by which every step counts.
  IdleSteps NONE = (event, changesNothing) -> false;

  boolean isIdle(Object event, BooleanSupplier changesNothing);
}
