package tern.engine.explore;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.Set;
import tern.checker.engine.Path;
import tern.engine.system.Thrown;

/// The facts that a report needs about a graph without stale messages.
///
/// @param round the number of the round that has found the graph, from 1
/// @param dropped whether the round has dropped stale messages. It only skips their deliveries if
///   too many rounds were refuted.
/// @param idleActions the actions that deliver, lose or duplicate the dropped and skipped messages
/// @param paths see [#path]
/// @param exceptions the exceptions at the ends of those paths, by [Thrown#key]
public record StaleReport<S, E>(
    int round,
    boolean dropped,
    Set<String> idleActions,
    Map<String, Path<S, E>> paths,
    Map<String, Thrown> exceptions) {

  /// Returns a run of the unreduced protocol that shows one of the graph's violations.
  ///
  /// @param violation the name of a question or a fatal failure, or an exception's [Thrown#key]
  public Path<S, E> path(String violation) {
    return requireNonNull(paths.get(violation), violation);
  }

  /// Replaces an exception by the one at the end of its [#path], which may be of an earlier round.
  StateGraph.Caught matchingPath(StateGraph.Caught caught) {
    var thrown = caught.thrown();
    return new StateGraph.Caught(exceptions.getOrDefault(thrown.key(), thrown), caught.state());
  }
}
