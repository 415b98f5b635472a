package tern.checker.engine.liveness;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The liveness properties to check, and the fairness assumption under which they must hold.
///
/// @param properties the property names; each property states that all of its tasks eventually end
/// @param tasks returns the tasks that are in progress in a state
/// @param fairness assigns steps to weak fairness conditions
/// @param <S> a state
/// @param <E> an event: an action with its parameters
public record Demands<S, E>(
    List<String> properties, Function<S, List<Task>> tasks, Fairness<E> fairness) {
  public Demands {
    properties = List.copyOf(properties);
  }

  /// A weak fairness assumption. It assigns steps to groups, called sources. If a group has an
  /// enabled step in every state from some point on, one of the group's steps must eventually be
  /// taken.
  @FunctionalInterface
  public interface Fairness<E> {
    /// Returns a key for the fairness group that a step belongs to, or null if the step need never
    /// be taken. Keys are compared with `equals`.
    @Nullable Object source(E event);
  }
}
