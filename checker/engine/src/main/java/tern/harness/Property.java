package tern.harness;

import java.util.Objects;
import java.util.function.Predicate;

/// A named property of a protocol, for [Check] and [Fuzz].
///
/// @param name the name in reports, which no other property may have; if the TLA+ spec has the same
///   property, use its name
/// @param test a pure predicate on the global state
public record Property<S>(String name, Kind kind, Predicate<S> test) {
  public Property {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(test, "test");
  }

  /// The kind of a property, which determines when its test must be true.
  public enum Kind {
    /// The test must be true in every reachable state. This is an invariant, `[]P`.
    ALWAYS,
    /// The test must be true in at least one reachable state. Use this to detect invariants that
    /// hold only because nothing happens.
    SOMETIMES,
    /// The test must be true infinitely often in every behaviour, assuming that every action is
    /// weakly fair. This is `[]<>P`.
    EVENTUALLY
  }

  /// Returns an invariant: `test` must be true in every reachable state.
  public static <S> Property<S> always(String name, Predicate<S> test) {
    return new Property<>(name, Kind.ALWAYS, test);
  }

  /// Returns a reachability property: `test` must be true in at least one reachable state.
  public static <S> Property<S> sometimes(String name, Predicate<S> test) {
    return new Property<>(name, Kind.SOMETIMES, test);
  }

  /// Returns a liveness property: `test` must never stay false forever, assuming that every action
  /// is weakly fair. Only [Check] evaluates such a property.
  public static <S> Property<S> eventually(String name, Predicate<S> test) {
    return new Property<>(name, Kind.EVENTUALLY, test);
  }
}
