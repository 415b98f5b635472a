package tern.checker.binding;

import java.util.List;
import java.util.Optional;
import tern.checker.engine.StateGraph;
import tern.harness.Paper;

/// The check of a protocol while its states are explored. A part of it may run beside the search.
public interface RunningCheck<S, E> extends AutoCloseable {
  /// Returns the verdicts on the properties, once the search has ended.
  ///
  /// @param seconds the duration of the search
  CommandResult finish(StateGraph<S, E> graph, double seconds);

  /// Returns the result of a search that has ended with an error in the state with this number, if
  /// the error has a trace. Unless something is violated, [CommandResult#holds] throws the error.
  default Optional<CommandResult> afterError(
      StateGraph<S, E> graph, int state, RuntimeException error) {
    return Optional.empty();
  }

  /// Returns the texts of the violations that have been found beside the search since the last
  /// call.
  default List<ViolationText> newViolations(Paper paper) {
    return List.of();
  }

  @Override
  default void close() {}
}
