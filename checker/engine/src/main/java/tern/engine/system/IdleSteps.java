package tern.engine.system;

import java.util.function.BooleanSupplier;
import tern.engine.Internal;

/// Tells which steps do not prevent a deadlock.
@Internal
@FunctionalInterface
public interface IdleSteps {
  /// The rule of TLC, by which every step counts.
  IdleSteps NONE = (event, changesNothing) -> false;

  boolean isIdle(Object event, BooleanSupplier changesNothing);
}
