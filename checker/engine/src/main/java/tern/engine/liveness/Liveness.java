package tern.engine.liveness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import tern.engine.explore.StateGraph;

/// The results of checking liveness on a complete state graph.
///
/// @param states the number of states in the graph
/// @param rest whether a quiescent state is reachable from every state
/// @param ends the result for each liveness property
public record Liveness<S, E>(
    int states, QuiescenceResult<S, E> rest, List<TerminationResult<S, E>> ends) {

  /// Checks `problem` on a complete graph. Returns empty if `goOn` cancelled the check.
  ///
  /// @param goOn called periodically with the number of states visited; returns false to cancel
  public static <S, E> Optional<Liveness<S, E>> check(
      StateGraph<S, E> graph, LivenessProblem<S, E> problem, IntPredicate goOn) {
    if (!graph.complete()) {
      throw new IllegalArgumentException("liveness can only be checked on a complete state graph");
    }
    var pass = new LivenessPass<>(graph, problem, goOn);
    if (!pass.run()) {
      return Optional.empty();
    }
    var ends = problem.properties().stream().map(pass.lassos::result).toList();
    return Optional.of(new Liveness<>(graph.size(), pass.reachability.result(graph), ends));
  }

  /// Returns all results: first whether a quiescent state is always reachable ([#rest]), then the
  /// result for each liveness property.
  public List<LivenessAnswer> answers() {
    var answers = new ArrayList<LivenessAnswer>();
    answers.add(rest.answer());
    ends.forEach(each -> answers.add(each.answer()));
    return answers;
  }
}
