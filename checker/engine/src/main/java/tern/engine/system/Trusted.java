package tern.engine.system;

import org.jspecify.annotations.Nullable;

/// A `NodeSystem` of Tern's own, which needs no `Guard` around it.
public interface Trusted {
  /// Whether the system passes on the values of a user's protocol, which may be modifiable, and its
  /// exceptions.
  default boolean runsUserCode() {
    return false;
  }

  /// Returns a cheaper source of the fair moves, with the system's own types, or null.
  default @Nullable FairMoves<?, ?, ?> fairMoves() {
    return null;
  }

  /// Returns the system as a [NumberedMachine] with its own types, or null if it has no such form.
  default @Nullable NumberedMachine<?, ?> numberedMachine() {
    return null;
  }

  /// Whether an exception from the system is a violation, although it runs no user's Java code.
  default boolean throwsViolations() {
    return false;
  }
}
