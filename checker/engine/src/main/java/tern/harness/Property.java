package tern.harness;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.engine.report.ValueFormat;

/// A named property of a protocol, for [Check] and [Fuzz].
///
/// @param name the name in reports, which no other property may have; if the TLA+ spec has the same
///   property, use its name
/// @param test a pure predicate on the global state; for a property of steps it is always true
/// @param premise for a leads-to property, the states from which `test` must come true; for the
///   other kinds, a predicate that is always true
/// @param allows for a property of steps, a pure predicate on the states before and after a step;
///   for the other kinds, a predicate that is always true
public record Property<S>(
    String name, Kind kind, Predicate<S> test, Predicate<S> premise, BiPredicate<S, S> allows) {
  // Each has one instance, so that equal properties stay equal.
  @SuppressWarnings("UnnecessaryLambda")
  private static final Predicate<Object> ANY_STATE = state -> true;

  @SuppressWarnings("UnnecessaryLambda")
  private static final BiPredicate<Object, Object> ANY_STEP = (before, after) -> true;

  public Property {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(test, "test");
    Objects.requireNonNull(premise, "premise");
    Objects.requireNonNull(allows, "allows");
    if ((kind == Kind.EVERY_STEP) == allows.equals(ANY_STEP)) {
      throw new IllegalArgumentException(name + ": create a property of steps with everyStep()");
    }
  }

  /// Creates a property of states, without a premise.
  public Property(String name, Kind kind, Predicate<S> test) {
    this(name, kind, test, anyState(), anyStep());
  }

  @SuppressWarnings("unchecked") // the predicate accepts any object
  private static <S> Predicate<S> anyState() {
    return (Predicate<S>) ANY_STATE;
  }

  @SuppressWarnings("unchecked") // the predicate accepts any objects
  private static <S> BiPredicate<S, S> anyStep() {
    return (BiPredicate<S, S>) ANY_STEP;
  }

  /// The kind of a property, which determines when its test must be true.
  public enum Kind {
    /// The test must be true in every reachable state. This is an invariant, `[]P`.
    ALWAYS,
    /// The test must be true in at least one reachable state. Use this to detect invariants that
    /// hold only because nothing happens.
    SOMETIMES,
    /// The test must be true infinitely often in every fair behaviour. This is `[]<>P`.
    EVENTUALLY,
    /// In every fair behaviour, the test must be true in or after each state that satisfies the
    /// premise. This is `P ~> Q`.
    LEADS_TO,
    /// The test must be true at least once in every fair behaviour. This is `<>P`.
    INEVITABLY,
    /// The test must be true in every reachable state that has no step.
    NO_DEADLOCK,
    /// The test must be true from some point on in every fair behaviour. This is `<>[]P`.
    EVENTUALLY_ALWAYS,
    /// The property must [allow][Property#allows] every step. This is `[][A]_vars`.
    EVERY_STEP;

    /// Whether the verdict depends on [Fairness], so that only a complete search can give it.
    public boolean isLiveness() {
      return this == EVENTUALLY
          || this == LEADS_TO
          || this == INEVITABLY
          || this == EVENTUALLY_ALWAYS;
    }
  }

  /// Returns an invariant: `test` must be true in every reachable state.
  public static <S> Property<S> always(String name, Predicate<S> test) {
    return new Property<>(name, Kind.ALWAYS, test);
  }

  /// Returns a property of steps: `test` must be true of the states before and after every step
  /// that changes the state (`[][A]_vars` in TLA+).
  public static <S> Property<S> everyStep(String name, BiPredicate<S, S> test) {
    return new Property<>(name, Kind.EVERY_STEP, anyState(), anyState(), test);
  }

  /// Whether this property allows a step. Only a [property of steps][#everyStep] forbids any.
  public boolean allows(S before, S after) {
    return allows.test(before, after);
  }

  /// Returns a reachability property: `test` must be true in at least one reachable state.
  public static <S> Property<S> sometimes(String name, Predicate<S> test) {
    return new Property<>(name, Kind.SOMETIMES, test);
  }

  /// Returns a liveness property: `test` must never stay false forever (`[]<>` in TLA+).
  public static <S> Property<S> eventually(String name, Predicate<S> test) {
    return new Property<>(name, Kind.EVENTUALLY, test);
  }

  /// Returns a liveness property: every behaviour must reach a state in which `test` is true (`<>`
  /// in TLA+). Unlike with [#eventually], once is enough.
  public static <S> Property<S> inevitably(String name, Predicate<S> test) {
    return new Property<>(name, Kind.INEVITABLY, test);
  }

  /// Returns a liveness property: in every behaviour, `test` must become true and stay true (`<>[]`
  /// in TLA+).
  public static <S> Property<S> eventuallyAlways(String name, Predicate<S> test) {
    return new Property<>(name, Kind.EVENTUALLY_ALWAYS, test);
  }

  /// Returns a liveness property: whenever `premise` is true, `goal` must be true then or later
  /// (`~>` in TLA+).
  public static <S> Property<S> leadsTo(String name, Predicate<S> premise, Predicate<S> goal) {
    return new Property<>(name, Kind.LEADS_TO, goal, premise, anyStep());
  }

  /// Returns a leads-to property for each of `values`, named like `Served(1)`.
  public static <S, T> List<Property<S>> leadsTo(
      String name, Collection<T> values, BiPredicate<S, T> premise, BiPredicate<S, T> goal) {
    return values.stream()
        .map(it ->
            Property.<S>leadsTo(
                name + "(" + ValueFormat.text(it) + ")",
                state -> premise.test(state, it),
                state -> goal.test(state, it)))
        .toList();
  }

  /// Returns the property `NoDeadlock`: every reachable state must have a step. A fault does not
  /// count, nor does an actor's step that changes nothing. As in TLC, any other step does, even if
  /// it changes nothing or leaves the bound.
  public static <S> Property<S> noDeadlock() {
    return noDeadlock(state -> false);
  }

  /// Returns the property `NoDeadlock`, which accepts a state without steps if it satisfies
  /// `isFinal`.
  public static <S> Property<S> noDeadlock(Predicate<S> isFinal) {
    return new Property<>("NoDeadlock", Kind.NO_DEADLOCK, isFinal);
  }
}
