package tern.engine.system;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A `NodeSystem` that takes random walks much faster than it lists steps, such as a spec, which
/// need not evaluate the actions that a walk does not try.
///
/// @param <S> a state
public interface SelfWalking<S> {
  /// Whether the system has walks that check all properties with these names.
  boolean checks(List<String> properties);

  /// Returns an element for each initial state, lazily. It is that state if the state violates the
  /// invariants in a new way, or fails to evaluate them. This is much faster than visiting each.
  Stream<Optional<S>> suspectStarts();

  /// Begins an endless series of walks of at most `length` steps each. Equal arguments give equal
  /// walks, however these are divided into batches.
  ///
  /// @param properties the names of the properties to check
  Series<S> walks(long seed, int length, List<String> properties);

  /// A series of walks. Not thread-safe.
  interface Series<T> {
    /// Takes the next `steps` steps. Stops early after a fraction of a second, or when a walk meets
    /// a violation or an error whose [cause][Batch#cause] is not `known`.
    Batch<T> take(int steps, Set<String> known);

    /// Returns the states of the longest walk so far.
    List<T> longest();
  }

  /// The result of some steps.
  ///
  /// @param walks the number of walks that have begun
  /// @param cutOff the number of walks that have reached their maximum length with a step enabled
  /// @param actions the actions that the series has taken so far
  /// @param suspect the states of the walk that has met a violation or an error, or none
  /// @param cause the name of the property or failure that this walk has met; empty for an error
  /// @param isRepetitive whether the walks keep returning to so few slow states that a cache of
  ///   their steps is faster. The batch ends with the step that shows this.
  record Batch<T>(
      int steps,
      int walks,
      int cutOff,
      List<String> actions,
      List<T> suspect,
      String cause,
      boolean isRepetitive) {}
}
