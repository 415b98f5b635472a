package tern.engine.liveness;

import java.util.Optional;
import tern.checker.engine.Path;

/// The result of checking that the system can become quiescent from every state. A state is
/// quiescent if no node has work in progress and no message is in flight. The check also accepts a
/// waiting state: no fair step is enabled, and all work waits for a node that is permanently down.
///
/// @param canRest the number of states that can reach a quiescent or waiting state
/// @param waiting the number of waiting states that are not quiescent
/// @param failed the number of states with a fatal failure
/// @param doomed the number of other states that can reach a failure, but no quiescent or waiting
///   state
/// @param stuck the number of states that can reach none of these
/// @param witness a shortest path to a stuck state
public record QuiescenceResult<S, E>(
    int canRest, int waiting, int failed, int doomed, int stuck, Optional<Path<S, E>> witness) {
  /// The name of the property that a quiescent state is reachable from every state. The TLA+ spec
  /// has no such property, because TLC cannot check properties of this form.
  public static final String PROPERTY = "RestReachable";

  public LivenessAnswer answer() {
    return stuck > 0 ? LivenessAnswer.VIOLATED : LivenessAnswer.unviolated(failed);
  }
}
