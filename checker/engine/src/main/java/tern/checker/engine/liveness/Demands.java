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

  /// Groups steps into sources, each of which is weakly fair: a source that continuously has a fair
  /// step enabled eventually takes a step.
  @FunctionalInterface
  public interface Fairness<E> {
    /// Returns the source of a step, which is compared with `equals`, or null if the step need
    /// never be taken.
    @Nullable Object source(E event);
  }
}
