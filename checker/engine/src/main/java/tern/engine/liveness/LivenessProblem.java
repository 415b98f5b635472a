package tern.engine.liveness;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The liveness properties to check, and the fairness assumption under which they must hold.
///
/// @param properties the property names; each property states that all of its obligations
///   eventually end
/// @param obligations returns the obligations that are in progress in a state
/// @param responses the properties whose obligation must end only after a premise has been true
/// @param lasting the properties whose obligations must end for good, so that they recur on no
///   cycle
/// @param fairness assigns steps to fairness conditions
/// @param <S> a state
/// @param <E> an event: an action with its parameters
public record LivenessProblem<S, E>(
    List<String> properties,
    Function<S, List<Obligation>> obligations,
    List<Response<S>> responses,
    Set<String> lasting,
    Conditions<E> fairness) {
  public LivenessProblem {
    properties = List.copyOf(properties);
    responses = List.copyOf(responses);
    lasting = Set.copyOf(lasting);
  }

  /// Creates a problem without responses, under weak fairness of disjoint groups of steps.
  ///
  /// @param groupOf returns the key of an event's group, or null if its steps need never be taken
  public LivenessProblem(
      List<String> properties,
      Function<S, List<Obligation>> obligations,
      Function<E, @Nullable Object> groupOf) {
    this(
        properties,
        obligations,
        List.of(),
        Set.of(),
        (event, node, fair, state) -> {
          var key = groupOf.apply(event);
          return key == null
              ? List.of()
              : List.of(new Condition(key, /* strong= */ false, /* enables= */ fair));
        });
  }

  /// A leads-to property: every state that satisfies `premise` satisfies `goal`, or is followed by
  /// one that does.
  ///
  /// @param obligation the property's only obligation, which is in progress wherever `goal` is
  ///   false
  /// @param atStart whether `premise` counts only in the initial states
  public record Response<S>(
      Obligation obligation, Predicate<S> premise, boolean atStart, Predicate<S> goal) {}

  /// A step's membership of a fairness condition. A weak condition that is enabled in every state
  /// from some point on must eventually take a step. A strong condition must do so if it is enabled
  /// again and again. A step that changes nothing neither enables a condition nor satisfies it.
  ///
  /// @param key identifies the condition; keys are compared with `equals`
  /// @param enables false if the step satisfies the condition, but does not count as enabling it
  public record Condition(Object key, boolean strong, boolean enables) {}

  /// A fairness assumption: any number of conditions, which may overlap.
  @FunctionalInterface
  public interface Conditions<E> {
    /// Returns the conditions that a step belongs to. Called only for steps that change the state.
    ///
    /// @param state supplies the state before the step. Unless it is called, the result is reused
    ///   for all steps with the same other arguments.
    List<Condition> of(E event, int node, boolean fair, Supplier<?> state);
  }
}
