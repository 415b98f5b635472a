package tern.checker.engine.liveness;

import java.util.Optional;
import tern.checker.engine.Path;

/// The result of checking that a state of rest is reachable from every state. A state is at rest if
/// no node has work in progress and no message is in flight. It is also at rest if no fair step is
/// enabled and all work waits for a node that is permanently down.
///
/// @param can the number of states from which rest is reachable
/// @param waiting the number of states that are at rest only in the second sense
/// @param failed the number of states with a fatal failure
/// @param doomed the number of other states that can reach a failure, but not rest
/// @param stuck the number of states that can reach neither
/// @param witness a shortest path to a stuck state
public record Rest<S, E>(
    int can, int waiting, int failed, int doomed, int stuck, Optional<Path<S, E>> witness) {
  /// The property's name. The TLA+ spec has no such property, because TLC cannot check what is
  /// reachable from every state.
  public static final String PROPERTY = "RestReachable";

  public Answer answer() {
    return Answer.of(failed > 0, stuck > 0);
  }
}
