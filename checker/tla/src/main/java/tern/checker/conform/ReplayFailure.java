package tern.checker.conform;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.JavaGraph.Edge;
import tern.checker.tlc.TraceStep;

/// The reason why a replay fails in one state.
sealed interface ReplayFailure<S, E> {
  /// The two sides differ, or TLC cannot evaluate the spec.
  record Differs<S, E>(Finding<S, E> finding) implements ReplayFailure<S, E> {}

  /// The spec violates what its configuration demands.
  ///
  /// @param properties the violated properties; empty for a deadlock
  /// @param last the violating step from the state, or null if the state itself is at fault
  record Violates<S, E>(List<String> properties, @Nullable TraceStep last)
      implements ReplayFailure<S, E> {}

  /// The protocol violates one of its own properties.
  ///
  /// @param last the violating step from the state, or null if the state itself is at fault
  record ViolatesOwn<S, E>(String property, @Nullable Edge<E> last)
      implements ReplayFailure<S, E> {}

  /// The protocol or one of its properties throws.
  record Throws<S, E>(Throwable exception) implements ReplayFailure<S, E> {}
}
