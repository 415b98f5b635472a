package tern.checker.conform;

import java.util.Optional;
import tern.engine.explore.StateGraph;
import tern.tla.translate.Translation;

/// Two hashes that identify a state graph, 128 bits each, in hexadecimal. Together they cover
/// everything that a [Conformance] compares between the spec and the Java side.
///
/// @param graphHash covers the initial states and all steps, as in a [Certificate]
/// @param truthHash covers the names of the state predicates, and their values in every state
public record GraphDigest(String graphHash, String truthHash) {

  /// Hashes a complete graph without TLC. The result is empty if `progress` cancels the work.
  public static <S, E> Optional<GraphDigest> of(
      StateGraph<S, E> graph, Translation<S, E> translation, ConformProgress progress) {
    var translated = new JavaGraph<>(JavaGraph.requireComplete(graph), translation);
    for (int state = 0; state < graph.size(); state++) {
      translated.addWithAllSteps(state);
      if (!progress.at(state + 1, graph.size())) {
        return Optional.empty();
      }
    }
    return Optional.of(translated.digest());
  }
}
