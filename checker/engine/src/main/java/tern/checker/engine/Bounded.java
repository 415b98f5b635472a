package tern.checker.engine;

import java.util.List;
import java.util.function.Predicate;
import tern.engine.Internal;

/// A [NodeSystem] whose search is confined to a part of its states. A bound has the meaning of
/// TLC's `CONSTRAINT`: a state outside it is still checked, but no step is taken from it. Such a
/// state is neither a deadlock nor the end of a behaviour.
///
/// @param <S> a state
public interface Bounded<S> {

  /// Returns pure predicates, all of which are true in a state within the bound (default: none).
  default List<Predicate<S>> bounds() {
    return List.of();
  }

  /// Returns the bounds that a system declares.
  @Internal
  @SuppressWarnings("unchecked") // a system bounds its own state type
  static <S> List<Predicate<S>> of(NodeSystem<S, ?, ?, ?> system) {
    return system instanceof Bounded<?> bounded ? ((Bounded<S>) bounded).bounds() : List.of();
  }
}
